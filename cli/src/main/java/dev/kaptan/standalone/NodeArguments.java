package dev.kaptan.standalone;

import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.join.Membership;
import dev.kaptan.standalone.pki.NodeFiles;
import dev.kaptan.standalone.pki.NodeFiles.Purpose;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The properties of the agent of a joined machine, as {@code --name=value} arguments. */
record NodeArguments(NodeEngine engine, List<String> properties) {

    private static final int KUBELET_PORT = 10250;

    /**
     * @param wanted engine; null lets the machine decide, as for a cluster of its own
     * @throws dev.kaptan.runtime.RuntimeFailure if another cluster of this machine has the same
     *     addresses of Pods
     */
    static NodeArguments of(
            Path directory, Membership member, @Nullable String wanted, NodeFiles files)
            throws IOException {
        var pods = Cidr.parse(member.podRange());
        var services = keepServices(directory, member.serviceRange());
        var engine =
                EngineChoice.of(
                        directory,
                        wanted,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        var all = new ArrayList<>(agent(directory, member, files));
        all.add(
                switch (engine) {
                    case NodeEngine.Docker(var host) -> property("docker-host", host);
                    case NodeEngine.Embedded(var place, var range) -> property("engine-dir", place);
                    case NodeEngine.Simulated _ -> property("simulated", true);
                });
        all.addAll(network(directory, services, files));
        return new NodeArguments(engine, all);
    }

    /**
     * Takes the addresses of the joined cluster's Services.
     *
     * @throws StartFailure if another cluster of this machine has them
     */
    static ServiceNetwork keepServices(Path directory, String range) throws IOException {
        var services = new ServiceNetwork(Cidr.parse(range));
        if (!ServiceNetworkChoice.of(directory).keep(services)) {
            throw new StartFailure(
                    "another cluster of this machine has the addresses of Services (%s) that the joined one has: remove it first"
                            .formatted(services.services()),
                    null);
        }
        return services;
    }

    private static List<String> agent(Path directory, Membership member, NodeFiles files) {
        return List.of(
                "--kaptan.client.kubeconfig=" + files.kubeconfig(),
                property("node-name", member.node()),
                property("data-dir", directory.resolve("nodes/" + member.node())),
                property("tools-dir", EngineChoice.tools(directory)),
                property("cluster-cidr", member.podRange()),
                property("listen", member.address() + ":" + KUBELET_PORT),
                property("room.eviction-hard", PersonalMachine.EVICTION_HARD),
                property(
                        "room.image-gc-high-threshold-percent",
                        PersonalMachine.IMAGE_GC_HIGH_THRESHOLD_PERCENT),
                property("tls.certificate", files.certificate(Purpose.SERVING)),
                property("tls.key", files.key(Purpose.SERVING)),
                property("tls.client-ca", files.ca()));
    }

    /** The node reads Pods for NetworkPolicies, but no Secrets for Ingresses. */
    private static List<String> network(Path directory, ServiceNetwork services, NodeFiles files) {
        return List.of(
                property("service-proxy.enabled", true),
                property("service-proxy.table", ClusterOptions.ruleTable(directory)),
                property("service-proxy.kubeconfig", files.kubeconfig()),
                property("service-proxy.other-machines", true),
                property("service-proxy.reads-secrets", false),
                property("service-proxy.service-cidr", services.services()),
                property("service-proxy.load-balancer-cidr", services.balancers()),
                property("service-proxy.dns-address", services.dns()));
    }

    private static String property(String name, Object value) {
        return "--kaptan.agent." + name + "=" + value;
    }

    String[] toArray() {
        return properties.toArray(String[]::new);
    }
}
