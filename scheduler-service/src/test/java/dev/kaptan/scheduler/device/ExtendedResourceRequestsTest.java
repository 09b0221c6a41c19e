package dev.kaptan.scheduler.device;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.junit.jupiter.api.Test;

import java.util.Map;

class ExtendedResourceRequestsTest {

    private static final String GPU = "example.com/gpu";

    private static Container container(String name, int gpus) {
        return new ContainerBuilder()
                .withName(name)
                .withNewResources()
                .addToRequests("cpu", new Quantity("1"))
                .addToRequests(GPU, new Quantity("" + gpus))
                .endResources()
                .build();
    }

    @Test
    void anInitContainerReusesTheDevicesOfRegularContainersButNotOfEarlierSidecars() {
        var spec =
                new PodSpecBuilder()
                        .withInitContainers(
                                container("sidecar", 1).edit().withRestartPolicy("Always").build(),
                                container("init", 3))
                        .withContainers(container("main", 2), container("idle", 0))
                        .build();

        var converted = new ExtendedResourceRequests(spec, Map.of(GPU, "gpus"));

        assertThat(converted.requests())
                .map(each -> each.getName() + " " + each.getExactly().getCount())
                .containsExactly(
                        "container-0-request-1 1",
                        "container-1-request-1 1",
                        "container-2-request-1 2");
        assertThat(converted.mappings())
                .map(each -> each.getContainerName() + " " + each.getRequestName())
                .containsExactlyInAnyOrder(
                        "sidecar container-0-request-1",
                        "init container-1-request-1",
                        "init container-2-request-1",
                        "main container-2-request-1");
    }

    @Test
    void initContainersReuseLaterSidecarsAndShareWhatTheyStillLack() {
        var sidecar = container("sidecar", 1).edit().withRestartPolicy("Always").build();
        var spec =
                new PodSpecBuilder()
                        .withInitContainers(container("first", 3), sidecar, container("last", 3))
                        .withContainers(container("main", 1))
                        .build();

        var converted = new ExtendedResourceRequests(spec, Map.of(GPU, "gpus"));

        assertThat(converted.requests())
                .map(each -> each.getName() + " " + each.getExactly().getCount())
                .containsExactly(
                        "container-1-request-1 1",
                        "container-2-request-1 2",
                        "container-3-request-1 1");
        assertThat(converted.mappings())
                .filteredOn(each -> each.getContainerName().equals("first"))
                .map(each -> each.getRequestName())
                .containsExactly(
                        "container-1-request-1", "container-3-request-1", "container-2-request-1");
    }
}
