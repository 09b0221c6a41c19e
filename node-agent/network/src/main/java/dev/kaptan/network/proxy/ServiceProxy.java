package dev.kaptan.network.proxy;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.network.event.WarningEvents;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.micrometer.core.instrument.Timer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Makes Services answer on this host, as kube-proxy does. The rules stay when it ends: connections
 * and Services go on until another one takes over, or {@link #remove} is called.
 */
public final class ServiceProxy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);

    private static final Duration FIRST_LISTS = Duration.ofMillis(50);

    /** What has a part later, such as the first policy, waits for its lists while rules hold. */
    private static final Duration LATER_LISTS = Duration.ofMillis(400);

    private static final Duration FIRST_ATTEMPT = Duration.ofSeconds(10);

    /** Between syncs without a change. {@link TableProbe} notices a removed table sooner. */
    private static final Duration LONGEST_TRUST = Duration.ofMinutes(1);

    /** All changes are one piece of work: a burst of them costs one transaction. */
    private enum SyncKey {
        RULES
    }

    private final ProxySettings settings;
    private final RuleSyncer rules;
    private final PodBridge bridge;
    private final DockerUserChainRule firewall;
    private final ServiceCidrRoutes routes;
    private final ServicePortReader ports;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final Controller<SyncKey> controller;
    private final Set<ObjectKey> changed = new HashSet<>();
    private final Map<String, List<RuleClaim>> changedHostPorts = new ConcurrentHashMap<>();
    private final RuleSource others;
    private final ServiceHealthServer health;
    private final HostListeningPorts machine = new HostListeningPorts();
    private final ServiceAddressWarnings refusals;
    private final SyncBarrier rounds = new SyncBarrier();
    private final Timer writes;
    private final CountDownLatch tried = new CountDownLatch(1);
    private final AtomicBoolean tableLost = new AtomicBoolean();
    private volatile boolean works;
    private boolean admitted;

    /** When the engine's firewall was looked at last, by {@link System#nanoTime()}. */
    private long lastLook;

    private volatile String lastFailure = "";

    private ServiceProxy(
            ProxySettings settings,
            SharedInformers informers,
            ControllerFactory controllers,
            RuleSyncer rules,
            PodBridge bridge,
            DockerUserChainRule firewall,
            RuleSource others,
            Supplier<String> zone,
            ServiceCidrRoutes routes,
            WarningEvents complaints) {
        this.settings = settings;
        this.rules = rules;
        this.health = new ServiceHealthServer(settings::acceptsAt);
        this.bridge = bridge;
        this.firewall = firewall;
        this.others = others;
        this.routes = routes;
        this.ports = new ServicePortReader(settings, zone);
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class).index(EndpointSliceIndex.INDEX);
        this.refusals =
                new ServiceAddressWarnings(
                        complaints, (namespace, name) -> services.store().get(namespace, name));
        this.controller = controllers.controller("service_proxy", 1, work -> synchronize());
        this.writes = ProxyMetrics.writes(controllers.meters());
    }

    /**
     * @param host whose Services answer
     * @param flows of that host
     * @param others what else has a part in the host's rules
     * @param zone of the host, as its Node's label says; empty if it has none
     * @param complaints tell users what their Services do not get
     */
    public static ServiceProxy on(
            HostAccess host,
            Conntrack flows,
            ProxySettings settings,
            SharedInformers informers,
            ControllerFactory controllers,
            RuleSource others,
            Supplier<String> zone,
            WarningEvents complaints) {
        return new ServiceProxy(
                settings,
                informers,
                controllers,
                new RuleSyncer(new NftScriptWriter(settings), host, flows),
                new PodBridge(new InterfaceAddresses(), host),
                DockerUserChainRule.ofServices(host, settings.table(), settings.podNetwork()),
                others,
                zone,
                new ServiceCidrRoutes(host, settings.networks()),
                complaints);
    }

    /**
     * Removes every rule and route that a proxy with these settings has left on a host.
     *
     * @param serviceNetworks all ranges of Services
     * @throws IOException where {@code nft} is missing or refuses; there may be nothing to remove
     */
    public static void remove(
            HostAccess host, String table, String podNetwork, List<String> serviceNetworks)
            throws IOException, InterruptedException {
        new ServiceCidrRoutes(host, serviceNetworks).remove();
        DockerUserChainRule.ofServices(host, table, podNetwork).forget();
        host.changeRules(NftScriptWriter.remove(table));
    }

    /** Where servers of this host listen for Pods; see {@link #serve}. */
    public String bridgeAddress() {
        return settings.bridgeAddress();
    }

    /** Returns at once; rules are written when all Services are known. */
    public void start() {
        services.handle(InformerEventHandler.onAny(service -> wake(ObjectKey.of(service))));
        slices.handle(
                InformerEventHandler.onAny(slice -> {
                    var service = EndpointSliceIndex.serviceOf(slice);
                    if (service != null) {
                        wake(service);
                    }
                }));
        others.start(() -> controller.queue().add(SyncKey.RULES));
        controller.start();
        controller.queue().add(SyncKey.RULES);
    }

    /**
     * Leads packets of a Service without endpoints to a server of this host.
     *
     * @param server null if it has ended
     */
    public void serve(ObjectKey service, @Nullable HostProxyEndpoint server) {
        ports.serve(service, server);
        wake(service);
    }

    /**
     * Replaces the host ports of a Pod.
     *
     * @param ports empty if it has none or has terminated
     */
    public void hostPorts(String podUid, List<PodHostPort> ports) {
        changedHostPorts.put(
                podUid, ports.stream().flatMap(port -> port.claims().stream()).toList());
        controller.queue().add(SyncKey.RULES);
    }

    private void wake(ObjectKey service) {
        synchronized (changed) {
            changed.add(service);
        }
        controller.queue().add(SyncKey.RULES);
    }

    private ReconcileResult synchronize() throws IOException, InterruptedException {
        boolean complete = others.ready();
        if (!services.synced() || !slices.synced() || !(complete || works)) {
            return ReconcileResult.again(FIRST_LISTS);
        }
        long round = rounds.begin();
        long begun = System.nanoTime();
        for (var service : drain()) {
            rules.replace(service.toString(), claimsOrNone(service));
        }
        others.changes().forEach(rules::replace);
        changedHostPorts.forEach((uid, claims) -> {
            rules.replace("/host-ports/" + uid, claims);
            changedHostPorts.remove(uid, claims);
        });
        var listening = machine.read();
        rules.replace("/machine", HostListeningPorts.claims(listening));
        refusals.tell(rules.book(), listening);
        bridge.prepare(settings.podNetwork());
        rules.replace("/bridges", bridge.claims());
        if (tableLost.getAndSet(false)) {
            rules.invalidate();
            admitted = false;
        }
        try {
            rules.write();
            works = true;
            if (!admitted) {
                routes.add();
            }
            if (!admitted || System.nanoTime() - lastLook >= LONGEST_TRUST.toNanos()) {
                firewall.admit(); // the engine sets its rules anew when it starts
                lastLook = System.nanoTime();
                admitted = true;
            }
            lastFailure = "";
        } catch (IOException e) {
            tellOnce(String.valueOf(e.getMessage()));
            works = false;
            return ReconcileResult.retry();
        } finally {
            writes.record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
            tried.countDown();
            if (complete) { // else the rules of a first policy are still to come
                rounds.end(round);
            }
        }
        return ReconcileResult.again(complete ? LONGEST_TRUST : LATER_LISTS);
    }

    /**
     * Lets a new Pod reach Services from its first packet on. The engine may have made the bridge
     * for this Pod, and the next round can be a minute away.
     */
    public void prepareBridge() throws InterruptedException {
        try {
            if (bridge.prepare(settings.podNetwork())) {
                controller.queue().add(SyncKey.RULES);
            }
        } catch (IOException e) {
            LOG.debug("the bridge of the Pods is left to the next round", e);
        }
    }

    /**
     * Waits until everything that is known now was tried to be written, but not for ever.
     *
     * @return whether it is written
     */
    public boolean settle() throws InterruptedException {
        long round = rounds.ask();
        controller.queue().add(SyncKey.RULES);
        return rounds.await(round, FIRST_ATTEMPT) && works;
    }

    /** Writes the whole table again, after something has removed it. Returns at once. */
    public void restore() {
        tableLost.set(true);
        controller.queue().add(SyncKey.RULES);
    }

    /** Whether the last attempt to write the rules succeeded. Does not wait. */
    public boolean hasWritten() {
        return works;
    }

    /** Whether Services answer on this host; waits for the first attempt, but not for ever. */
    public boolean works() {
        try {
            return tried.await(FIRST_ATTEMPT.toMillis(), TimeUnit.MILLISECONDS) && works;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Why the last attempt to write the rules failed; null if it succeeded or none was made. */
    public @Nullable String failure() {
        var reason = lastFailure;
        return reason.isEmpty() ? null : reason;
    }

    private List<ObjectKey> drain() {
        synchronized (changed) {
            var all = List.copyOf(changed);
            changed.clear();
            return all;
        }
    }

    /** One that cannot be understood has no rules; all others get theirs. */
    private List<RuleClaim> claimsOrNone(ObjectKey service) {
        try {
            return claims(service);
        } catch (RuntimeException e) {
            LOG.error("Service {} does not answer on this host until it changes", service, e);
            return List.of();
        }
    }

    private List<RuleClaim> claims(ObjectKey key) {
        var service = services.store().get(key);
        refusals.follow(key, service == null ? List.of() : ports.refused(service));
        var warnings = new ArrayList<String>();
        if (service == null) {
            refusals.exceeds(key, warnings);
            health.follow(key, 0, 0);
            return List.of();
        }
        var all = ports.of(service, EndpointSliceIndex.of(slices, key), warnings::add);
        refusals.exceeds(key, warnings);
        var port = service.getSpec().getHealthCheckNodePort();
        health.follow(
                key,
                port == null ? 0 : port,
                (int)
                        all.stream()
                                .flatMap(each -> each.endpoints().stream())
                                .filter(endpoint -> endpoint.ready() && endpoint.local())
                                .map(ProxyEndpoint::address)
                                .distinct()
                                .count());
        var made = requireNonNullElse(service.getMetadata().getCreationTimestamp(), "");
        var kept = key.equals(ServicePortReader.SERVERS) ? ServiceRules.keep(all) : List.<RuleClaim>of();
        return Stream.of(ServiceRules.of(all), kept, ports.server(key).claims(bridgeAddress()))
                .flatMap(List::stream)
                .map(claim -> claim.since(made))
                .toList();
    }

    /** What fails at every attempt is news once. */
    private void tellOnce(String reason) {
        if (!reason.equals(lastFailure)) {
            LOG.warn(
                    "Services do not answer and NetworkPolicies do not hold on this host: {}",
                    reason);
            lastFailure = reason;
        }
    }

    @Override
    public void close() {
        controller.close();
        health.close();
    }
}
