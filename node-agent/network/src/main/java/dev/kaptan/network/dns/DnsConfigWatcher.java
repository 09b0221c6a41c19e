package dev.kaptan.network.dns;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.network.event.WarningEventReporter.WarningSink;

import io.fabric8.kubernetes.api.model.ConfigMap;

import org.xbill.DNS.Name;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.function.Consumer;

/** Keeps the {@link DnsConfig} up to date and reports its invalid parts as an Event. */
final class DnsConfigWatcher {

    private static final String NAMESPACE = "kube-system";
    private static final String NAME = "kube-dns";
    static final Name HOST = DnsRecords.name("host.kaptan.internal");

    /** How long after the start queries wait for the ConfigMap. Then the defaults apply. */
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    private static final int MAX_REPORTED_PROBLEMS = 5;

    private final Informer<ConfigMap> configMaps;
    private final Name clusterDomain;
    private final InetAddress host;
    private final WarningSink warnings;
    private final long syncDeadline = System.nanoTime() + SYNC_TIMEOUT.toNanos();
    private volatile DnsConfig config;

    /**
     * @param host the address at which Pods reach this host
     */
    DnsConfigWatcher(
            SharedInformers informers, Name clusterDomain, InetAddress host, WarningSink warnings) {
        this.configMaps = informers.of(WatchedResource.named(NAMESPACE, ConfigMap.class, NAME));
        this.clusterDomain = clusterDomain;
        this.host = host;
        this.warnings = warnings;
        this.config = parse(Map.of(), _ -> {});
    }

    /** Starts following the ConfigMap, and runs the listener after each change. */
    void start(Runnable changed) {
        configMaps.handle(
                InformerEventHandler.onAny(_ -> {
                    reload();
                    changed.run();
                }));
    }

    private void reload() {
        var configMap = configMaps.store().get(NAMESPACE, NAME);
        if (configMap == null) {
            config = parse(Map.of(), _ -> {});
            return;
        }
        var problems = new ArrayList<String>();
        config = parse(requireNonNullElse(configMap.getData(), Map.of()), problems::add);
        if (!problems.isEmpty()) {
            var first = problems.subList(0, Math.min(problems.size(), MAX_REPORTED_PROBLEMS));
            warnings.warn(configMap, "InvalidDNSConfig", "Cannot use " + String.join("; ", first));
        }
    }

    private DnsConfig parse(Map<String, String> data, Consumer<String> problems) {
        var parsed = DnsConfig.parse(data, clusterDomain, problems);
        return new DnsConfig(parsed.hosts().withDefault(HOST, host), parsed.servers());
    }

    DnsConfig config() {
        try {
            if (!configMaps.synced()) {
                configMaps.awaitSync(Duration.ofNanos(syncDeadline - System.nanoTime()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return config;
    }
}
