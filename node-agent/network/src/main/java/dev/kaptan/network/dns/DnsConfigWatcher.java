package dev.kaptan.network.dns;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.event.WarningEventReporter.WarningSink;

import io.fabric8.kubernetes.api.model.ConfigMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;

import java.net.InetAddress;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Keeps the {@link DnsConfig} up to date and reports its invalid parts as an Event. */
final class DnsConfigWatcher {

    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "kube-dns";
    private static final List<String> OF_COREDNS = List.of("coredns", "coredns-custom");
    private static final Logger LOG = LoggerFactory.getLogger(DnsConfigWatcher.class);
    static final Name HOST = DnsRecords.name("host.kaptan.internal");

    /** How long after the start queries wait for the ConfigMap. Then the defaults apply. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_REPORTED_PROBLEMS = 5;

    /** In the place of an address, it stands for the host. */
    private static final String HOST_GATEWAY = "host-gateway";

    private final Map<String, Informer<ConfigMap>> configMaps = new LinkedHashMap<>();
    private final Name clusterDomain;
    private final InetAddress host;
    private final List<String> ownHosts;
    private final WarningEventReporter warnings;
    private final long syncDeadline = System.nanoTime() + SYNC_TIMEOUT.toNanos();
    private volatile DnsConfig config;
    private volatile CoreDnsRules rules = new CoreDnsRules();

    /**
     * @param host the address at which Pods reach this host
     * @param hosts lines as in hosts(5), for the names that no ConfigMap defines
     */
    DnsConfigWatcher(
            SharedInformers informers,
            Name clusterDomain,
            InetAddress host,
            List<String> hosts,
            WarningSink warnings) {
        Stream.concat(Stream.of(NAME), OF_COREDNS.stream())
                .forEach(name ->
                        configMaps.put(
                                name,
                                informers.of(
                                        WatchedResource.named(NAMESPACE, ConfigMap.class, name))));
        this.clusterDomain = clusterDomain;
        this.host = host;
        this.ownHosts =
                hosts.stream()
                        .map(line -> line.replaceFirst("^" + HOST_GATEWAY, host.getHostAddress()))
                        .toList();
        this.warnings = new WarningEventReporter(warnings, InstantSource.system());
        this.config = parse(Map.of(), rules, _ -> {});
        var _ =
                StaticHosts.parse(
                        String.join("\n", ownHosts), problem -> LOG.warn("dns-{}", problem));
    }

    /** Starts following the ConfigMaps, and runs the listener after each change. */
    void start(Runnable changed) {
        configMaps
                .values()
                .forEach(informer ->
                        informer.handle(
                                InformerEventHandler.onAny(_ -> {
                                    reload();
                                    changed.run();
                                })));
    }

    private synchronized void reload() {
        var next = new CoreDnsRules();
        OF_COREDNS.forEach(name -> read(name, next::read));
        rules = next;
        read(NAME, (data, problems) -> config = parse(data, next, problems));
        warnings.endSync();
    }

    private void read(String name, BiConsumer<Map<String, String>, Consumer<String>> reader) {
        var configMap = Objects.requireNonNull(configMaps.get(name)).store().get(NAMESPACE, name);
        var problems = new ArrayList<String>();
        reader.accept(
                configMap == null ? Map.of() : requireNonNullElse(configMap.getData(), Map.of()),
                problems::add);
        if (configMap != null && !problems.isEmpty()) {
            var first = problems.subList(0, Math.min(problems.size(), MAX_REPORTED_PROBLEMS));
            warnings.add(configMap, "InvalidDNSConfig", "Cannot use " + String.join("; ", first));
        }
    }

    private DnsConfig parse(
            Map<String, String> data, CoreDnsRules added, Consumer<String> problems) {
        var parsed = DnsConfig.parse(data, clusterDomain, problems);
        var others = StaticHosts.parse(added.hosts() + String.join("\n", ownHosts), _ -> {});
        return new DnsConfig(
                parsed.hosts().withDefaults(others).withDefault(HOST, host), parsed.servers());
    }

    DnsConfig config() {
        awaitSync();
        return config;
    }

    CoreDnsRules rules() {
        awaitSync();
        return rules;
    }

    private void awaitSync() {
        try {
            for (var informer : configMaps.values()) {
                if (!informer.synced()) {
                    informer.awaitSync(Duration.ofNanos(syncDeadline - System.nanoTime()));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
