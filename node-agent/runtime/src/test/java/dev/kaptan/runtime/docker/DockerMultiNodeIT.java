package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.MultiNodeContract;
import dev.kaptan.runtime.NodeUnderTest;

import org.junit.jupiter.api.Tag;

@Tag("nightly")
class DockerMultiNodeIT extends MultiNodeContract {

    private DockerTestNode node;

    @Override
    protected NodeUnderTest node() {
        node = DockerTestNode.create();
        return node;
    }

    @Override
    protected NodeUnderTest neighbour() {
        return new NodeUnderTest() {
            @Override
            public ContainerRuntime open() {
                return DockerRuntime.of(
                        node.settings(node.name() + "-b", DockerTestNode.DOCKER_HOST));
            }

            @Override
            public String podCidr() {
                return node.podCidr(1);
            }

            @Override
            public void close() {
                // the first node also cleans up after its neighbor
            }
        };
    }
}
