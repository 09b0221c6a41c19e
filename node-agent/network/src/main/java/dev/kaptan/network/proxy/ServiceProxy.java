package dev.kaptan.network.proxy;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.meta.ObjectClaims;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ReconcileResult;
import dev.kaptan.service.ObjectIsolation;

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
 * Implements the Services of one IP family on this host, like a proxier of kube-proxy. The rules
 * remain after shutdown, so connections and Services keep working until another proxy takes over or
 * {@link #remove} is called.
 */
public final class ServiceProxy implements HostProxyRegistry, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceProxy.class);

    private static final Duration SYNC_POLL_INTERVAL = Duration.ofMillis(50);

    /** How often to check whether the {@link NftRuleSource} (NetworkPolicies) has become ready. */
    private static final Duration LATE_SYNC_POLL_INTERVAL = Duration.ofMillis(400);

    private static final Duration WRITE_WAIT_TIMEOUT = Duration.ofSeconds(10);

    /** How long the first write waits for the HTTP proxies of this host to start. */
    private static final Duration HOST_PROXY_TIMEOUT = Duration.ofSeconds(5);

    /** The interval between syncs when nothing changes. */
    private static final Duration RESYNC_PERIOD = Duration.ofMinutes(1);

    /** The single work queue key, so that a burst of changes costs one transaction. */
    private enum SyncKey {
        RULES
    }

    private final ProxySettings settings;
    private final NftTableSyncer rules;
    private final PodBridgeConfigurer bridge;
    private final RelayedServices relayed;
    private final HostRouting routing;
    private final ServicePortReader ports;
    private final Informer<Service> services;
    private final Informer<EndpointSlice> slices;
    private final Controller<SyncKey> controller;
    private final Set<ObjectKey> changed = new HashSet<>();
    private final Map<String, List<NftElementClaim>> changedHostPorts = new ConcurrentHashMap<>();

    /** The Services that have or want a port of this host. */
    private final Set<ObjectKey> onHost = ConcurrentHashMap.newKeySet();

    private final NftRuleSource extraRules;
    private final ServiceHealthServer health;
    private final HostListeningPorts listeningPorts;
    private final ServiceAddressWarningReporter addressWarnings;
    private final ObjectIsolation<ObjectKey> isolation = ObjectIsolation.logging("Service");
    private final SyncBarrier syncs = new SyncBarrier();
    private final Timer writes;
    private final CountDownLatch firstAttempt = new CountDownLatch(1);
    private final AtomicBoolean tableLost = new AtomicBoolean();

    private volatile boolean rulesWritten;
    private volatile boolean allServices = true;

    /** When the first write stops waiting for HTTP proxies, from {@link System#nanoTime()}. */
    private @Nullable Long hostProxyDeadline;

    private volatile String lastFailure = "";

    private ServiceProxy(
            PrivilegedHostAccess host,
            Conntrack flows,
            ProxySettings settings,
            SharedInformers informers,
            ControllerFactory controllers,
            NftRuleSource extraRules,
            Supplier<String> zone,
            WarningEventReporter warningEvents) {
        this.settings = settings;
        this.listeningPorts = new HostListeningPorts(settings.family());
        this.rules = new NftTableSyncer(new NftScriptWriter(settings), host, flows);
        this.health = new ServiceHealthServer(settings.listenAddresses());
        this.bridge = new PodBridgeConfigurer(new InterfaceAddresses(), host);
        this.relayed = new RelayedServices(host, settings);
        this.routing = new HostRouting(host, settings);
        this.extraRules = extraRules;

        this.ports = new ServicePortReader(settings, zone);
        this.services = informers.of(Service.class);
        this.slices = informers.of(EndpointSlice.class).index(EndpointSliceIndex.INDEX);
        this.addressWarnings =
                new ServiceAddressWarningReporter(
                        warningEvents, (namespace, name) -> services.store().get(namespace, name));
        this.controller =
                controllers.controller(
                        settings.family().select("service_proxy", "service_proxy_ipv6"),
                        1,
                        syncKey -> syncRules());
        this.writes = ProxyMetrics.syncDuration(controllers.meters());
    }

    /**
     * Creates a proxy for a host.
     *
     * @param host the host to program
     * @param flows that host's conntrack table
     * @param extraRules the source of additional rules, such as those for NetworkPolicies
     * @param zone supplies the zone label of the host's Node, or an empty string
     * @param warningEvents reports Service addresses that this host cannot serve
     */
    public static ServiceProxy on(
            PrivilegedHostAccess host,
            Conntrack flows,
            ProxySettings settings,
            SharedInformers informers,
            ControllerFactory controllers,
            NftRuleSource extraRules,
            Supplier<String> zone,
            WarningEventReporter warningEvents) {
        return new ServiceProxy(
                host, flows, settings, informers, controllers, extraRules, zone, warningEvents);
    }

    /**
     * Removes any rules and routes that a proxy with these settings left on a host.
     *
     * @param serviceNetworks all Service CIDRs of the Pod network's family
     * @throws IOException if {@code nft} is missing or fails
     */
    public static void remove(
            PrivilegedHostAccess host,
            String table,
            String podNetwork,
            List<String> serviceNetworks)
            throws IOException, InterruptedException {
        new ServiceCidrRouteInstaller(host, podNetwork, serviceNetworks).remove();
        new PodRouteGuard(host, podNetwork).remove();
        new HostFirewall(host, table, podNetwork).remove();
        ReloadGuard.remove(host, table, IpFamily.of(podNetwork));
        host.runNft(NftSyntax.deleteTables(table));
    }

    public IpFamily family() {
        return settings.family();
    }

    @Override
    public List<String> bridgeAddresses() {
        return List.of(settings.bridgeAddress());
    }

    /**
     * Leaves Services to another proxy, except those of this host's own servers, which have no
     * endpoints that it could use. Call it before {@link #start}.
     */
    public void yieldServices() {
        allServices = false;
    }

    /**
     * Starts the proxy and returns immediately. Rules are written once the informers have synced.
     */
    public void start() {
        services.handle(InformerEventHandler.onAny(service -> enqueue(ObjectKey.of(service))));
        slices.handle(
                InformerEventHandler.onAny(slice -> {
                    var service = EndpointSliceIndex.serviceOf(slice);
                    if (service != null) {
                        enqueue(service);
                    }
                }));
        extraRules.start(() -> controller.queue().add(SyncKey.RULES));
        controller.start();
        controller.queue().add(SyncKey.RULES);
    }

    /**
     * Serves Services through a relay while no rules can be written. Call it before {@link #start}.
     */
    public void fallBackTo(ServiceRelay relay) {
        relayed.enable(relay);
    }

    /** Returns whether Services work through the relay, which enforces no NetworkPolicy. */
    public boolean isRelaying() {
        return relayed.isServing();
    }

    /** Sets the address at which other hosts reach the proxies. Call it before {@link #start}. */
    public void advertise(String address) {
        ports.hostPorts().advertise(address);
    }

    @Override
    public void serve(ObjectKey service, @Nullable HostProxyEndpoint server) {
        ports.setHostProxy(service, server);
        enqueue(service);
    }

    /**
     * Replaces the host ports of a Pod. Pass an empty list if the Pod has none or has terminated.
     */
    public void hostPorts(String podUid, List<PodHostPort> all) {
        var ports = all.stream().filter(port -> port.family() == family()).toList();
        changedHostPorts.put(
                podUid, ports.stream().flatMap(port -> port.claims().stream()).toList());
        this.ports.hostPorts().setPodPorts(podUid, ports);
        controller.queue().add(SyncKey.RULES);
    }

    private void enqueue(ObjectKey service) {
        synchronized (changed) {
            changed.add(service);
        }
        controller.queue().add(SyncKey.RULES);
    }

    private ReconcileResult syncRules() throws IOException, InterruptedException {
        boolean complete = extraRules.ready();
        if (!services.synced()
                || !slices.synced()
                || !(complete || rulesWritten)
                || awaitsHostProxy()) {
            return ReconcileResult.requeueAfter(SYNC_POLL_INTERVAL);
        }
        long round = syncs.begin();
        long begun = System.nanoTime();
        var outdated = drain();
        var listening = new HashSet<>(listeningPorts.read());
        listening.removeAll(relayed.sockets());
        var allocation = ports.allocateHostPorts(services.store()::get, listening);
        outdated.addAll(allocation.changed());
        for (var service : outdated) {
            rules.replace(
                    service.toString(),
                    requireNonNullElse(isolation.call(service, () -> claims(service)), List.of()));
        }
        isolation.endSync(); // a Service that failed has no rules until it changes
        extraRules.drainChanges().forEach(rules::replace);
        changedHostPorts.forEach((uid, claims) -> {
            rules.replace("/host-ports/" + uid, claims);
            changedHostPorts.remove(uid, claims);
        });
        rules.replace("/machine", HostListeningPorts.claims(listening));
        addressWarnings.report(
                rules.desiredRules(), listening, relayed.taken(), allocation.refusals());
        bridge.prepare(settings);
        rules.replace("/bridges", bridge.claims(settings));
        if (tableLost.getAndSet(false)) {
            rules.invalidate();
        }
        try {
            if (rules.write()) {
                routing.invalidate();
            }
            extraRules.afterWrite(bridge.names());
            rulesWritten = true;
            relayed.disable(); // for good, because the rules stay in force if a later write fails
            routing.ensure(() -> rules.desiredRules().keysOf(HostFirewallPorts.PORTS));
            lastFailure = "";
        } catch (IOException e) {
            relayed.sync(this::allPorts, listeningPorts::hasAtAllAddresses);
            logFailureOnce(String.valueOf(e.getMessage()));
            rulesWritten = false;
            return ReconcileResult.retry();
        } finally {
            writes.record(System.nanoTime() - begun, TimeUnit.NANOSECONDS);
            firstAttempt.countDown();
            if (complete) { // otherwise the first policy's rules are still pending
                syncs.end(round);
            }
        }
        return ReconcileResult.requeueAfter(complete ? RESYNC_PERIOD : LATE_SYNC_POLL_INTERVAL);
    }

    private List<ServicePortInfo> allPorts() {
        var all = new ArrayList<ServicePortInfo>();
        for (var service : services.store().list()) {
            var key = ObjectKey.of(service);
            isolation.call(
                    key,
                    () ->
                            all.addAll(
                                    ports.of(
                                            service, EndpointSliceIndex.of(slices, key), _ -> {})));
        }
        return all;
    }

    /**
     * Configures the Pod bridge now, so that a new Pod can reach Services immediately. The
     * container engine may have just created the bridge, and the next sync can be a minute away.
     */
    public void prepareBridge() throws InterruptedException {
        try {
            if (bridge.prepare(settings)) {
                controller.queue().add(SyncKey.RULES);
            }
        } catch (IOException e) {
            LOG.debug("deferring the Pod bridge setup to the next sync", e);
        }
    }

    /**
     * Waits, with a timeout, for a sync that covers all changes so far.
     *
     * @return whether the rules were written
     */
    public boolean awaitSync() throws InterruptedException {
        long round = syncs.request();
        controller.queue().add(SyncKey.RULES);
        return syncs.await(round, WRITE_WAIT_TIMEOUT) && rulesWritten;
    }

    /** Sets what to run around each write of the whole table, as after a firewall reload. */
    public void onRewrite(Runnable action) {
        rules.onRewrite(action);
    }

    /** Schedules a rewrite of the whole nftables table, after another program has removed it. */
    public void restore() {
        tableLost.set(true);
        controller.queue().add(SyncKey.RULES);
    }

    /**
     * Schedules a sync if the host's routes or the users of its ports have changed. Cheap if not.
     *
     * @param podCidrs {@code spec.podCIDRs} of this host's Node, empty until they are assigned
     */
    public void checkHost(List<String> podCidrs) {
        routing.setLocalRanges(podCidrs);
        if (rulesWritten && routing.detectChange()) {
            controller.queue().add(SyncKey.RULES);
        }
        if ((!onHost.isEmpty() || relayed.isServing() || ports.hostPorts().hasPodPorts())
                && (ports.hostPorts().releaseRedirected() || listeningPorts.hasChanged())) {
            controller.queue().add(SyncKey.RULES);
        }
    }

    /** Returns whether the last attempt to write the rules succeeded. Does not wait. */
    public boolean hasWritten() {
        return rulesWritten;
    }

    /**
     * Returns whether Services work on this host, after waiting with a timeout for the first sync.
     */
    public boolean awaitWorking() {
        try {
            return firstAttempt.await(WRITE_WAIT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    && rulesWritten;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /**
     * Returns why the last attempt to write the rules failed, or null if it succeeded or there was
     * none.
     */
    public @Nullable String failure() {
        var reason = lastFailure;
        return reason.isEmpty() ? null : reason;
    }

    /** Returns what the user must do about a firewall that cannot be opened, or null. */
    public @Nullable String firewallProblem() {
        return routing.firewallProblem();
    }

    /** Returns why traffic between Pods bypasses the rules, or null. */
    public @Nullable String bridgeProblem() {
        return bridge.problem();
    }

    /**
     * Returns whether the first write should wait for an Ingress or Gateway proxy. The rules of the
     * previous run keep its clients waiting, whereas rules without the proxy would refuse them.
     */
    private boolean awaitsHostProxy() {
        if (firstAttempt.getCount() == 0) {
            return false;
        }
        if (hostProxyDeadline == null) {
            hostProxyDeadline = System.nanoTime() + HOST_PROXY_TIMEOUT.toNanos();
        }
        return System.nanoTime() - hostProxyDeadline < 0
                && services.store().list().stream()
                        .anyMatch(service ->
                                ports.lacksHostProxy(
                                        service,
                                        EndpointSliceIndex.of(slices, ObjectKey.of(service))));
    }

    private Set<ObjectKey> drain() {
        synchronized (changed) {
            var all = new HashSet<>(changed);
            changed.clear();
            return all;
        }
    }

    private List<NftElementClaim> claims(ObjectKey key) {
        var cached = services.store().get(key);
        var service =
                cached != null && (allServices || ports.hasHostServer(cached)) ? cached : null;
        addressWarnings.setRejectedAddresses(
                key, service == null ? List.of() : ports.rejectedExternalIps(service));
        onHost.remove(key);
        var warnings = new ArrayList<String>();
        if (service == null) {
            addressWarnings.setLimitWarnings(key, warnings);
            health.update(key, 0, 0);
            return List.of();
        }
        var all = ports.of(service, EndpointSliceIndex.of(slices, key), warnings::add);
        addressWarnings.setLimitWarnings(key, warnings);
        if (!ports.server(key).equals(HostProxyEndpoint.NONE)
                || all.stream()
                        .anyMatch(each ->
                                each.nodePort() != 0 || !each.externalAddresses().isEmpty())) {
            onHost.add(key);
        }
        health.update(
                key,
                allServices ? ports.healthCheckPort(service) : 0,
                (int)
                        all.stream()
                                .flatMap(each -> each.endpoints().stream())
                                .filter(endpoint -> endpoint.ready() && endpoint.local())
                                .map(ProxyEndpoint::address)
                                .distinct()
                                .count());
        var times = ObjectClaims.of(service);
        var kept =
                key.equals(ServicePortReader.KUBERNETES_SERVICE)
                        ? ServiceRulePlanner.reserveEndpoints(all)
                        : List.<NftElementClaim>of();
        return Stream.of(
                        ServiceRulePlanner.of(all, times),
                        kept,
                        ports.server(key).claims(settings.bridgeAddress()))
                .flatMap(List::stream)
                .map(claim -> claim.since(times.created()))
                .toList();
    }

    /** Logs a recurring failure only once. */
    private void logFailureOnce(String reason) {
        if (!reason.equals(lastFailure)) {
            LOG.warn("The rules for Services and NetworkPolicies cannot be written: {}", reason);
            lastFailure = reason;
        }
    }

    @Override
    public void close() {
        controller.close();
        relayed.disable();
        health.close();
    }
}
