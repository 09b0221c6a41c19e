package dev.kaptan.agent.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.network.proxy.PodHostPort;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class HostPortChangeNotifierTest {

    private static final List<PodHostPort> PORTS =
            List.of(new PodHostPort("tcp", "127.0.0.2", 8088, "10.244.0.7", 80, "10.244.0.1"));

    private final List<List<PodHostPort>> reports = new ArrayList<>();
    private final HostPortChangeNotifier handler =
            new HostPortChangeNotifier("127.0.0.2", "10.244.0.1", (_, ports) -> reports.add(ports));

    private static Pod pod(String status) {
        return Serialization.unmarshal(
                """
                metadata: {uid: a}
                spec: {containers: [{name: c, ports: [{containerPort: 80, hostPort: 8088}, {containerPort: 81}]}]}
                status: {%s}
                """
                        .formatted(status),
                Pod.class);
    }

    @Test
    void podHoldsItsPortsFromGettingAnIpUntilItTerminates() {
        var pending = pod("phase: Pending");
        var running = pod("phase: Running, podIP: 10.244.0.7");
        var failed = pod("phase: Failed, podIP: 10.244.0.7");

        handler.added(pending);
        handler.updated(pending, running);
        handler.updated(running, running);
        handler.updated(running, failed);
        handler.deleted(failed);

        assertThat(reports).containsExactly(PORTS, List.of());
    }
}
