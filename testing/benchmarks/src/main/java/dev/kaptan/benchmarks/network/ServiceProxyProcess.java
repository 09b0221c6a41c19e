package dev.kaptan.benchmarks.network;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.proxy.DirectPrivilegedHostAccess;
import dev.kaptan.network.proxy.NetlinkConntrack;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ServiceProxy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import java.time.Clock;
import java.util.List;
import java.util.Set;

/** Runs a host's service proxies standalone. Exits when its standard input is closed. */
public final class ServiceProxyProcess {

    private ServiceProxyProcess() {}

    /** The arguments are the address of an API server, and the number of IP families. */
    public static void main(String[] args) throws Exception {
        var clock = Clock.systemUTC();
        var controllers = new ControllerFactory(new SimpleMeterRegistry(), clock, "network");
        try (var client = FakeServiceApiServer.connect(args[0]);
                var informers = new SharedInformers(client, SkippedObjectListener.toLog())) {
            for (var settings : settings(args[1].equals("2"))) {
                ServiceProxy.on(
                                new DirectPrivilegedHostAccess(),
                                new NetlinkConntrack(),
                                settings,
                                informers,
                                controllers,
                                NftRuleSource.NONE,
                                () -> "",
                                new WarningEventReporter((_, _, _) -> {}, clock))
                        .start();
            }
            informers.start();
            System.in.readAllBytes();
        }
    }

    private static List<ProxySettings> settings(boolean dualStack) {
        var nodes = Set.of(SampleServices.NODE);
        var pods = SampleServices.POD_NETWORK;
        var services = "10.96.0.0/16";
        return dualStack
                ? List.of(
                        new ProxySettings(
                                "kaptan", pods, services, null, nodes, null, true, true, true,
                                null),
                        new ProxySettings(
                                "kaptan",
                                "fd00::c612:0/112",
                                "fd00::a60:0/112",
                                null,
                                nodes,
                                null,
                                true,
                                true,
                                true,
                                null))
                : List.of(new ProxySettings("kaptan", pods, services, null, nodes, null, true));
    }
}
