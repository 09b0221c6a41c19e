package dev.kaptan.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class KubectlExplainTest {

    @TempDir private Path directory;

    @Test
    void kubectlExplainsFieldsAsUpstreamDescribesThem() throws Exception {
        Kubectl.assumeInstalled();
        try (var cluster = Kaptan.start()) {
            var kubectl = new Kubectl(directory, "default", cluster);
            assertThat(kubectl.run("explain", "deployment", "--recursive"))
                    .contains(
                            "GROUP:      apps",
                            "KIND:       Deployment",
                            "  spec\t<DeploymentSpec> -required-",
                            "    template\t<PodTemplateSpec> -required-",
                            "        ephemeralContainers\t<[]EphemeralContainer>",
                            "              tcpSocket\t<TCPSocketAction>",
                            "                port\t<IntOrString> -required-",
                            "  status\t<DeploymentStatus>");
            assertThat(kubectl.run("explain", "deployment.spec.strategy"))
                    .contains(
                            "    The deployment strategy to use to replace existing pods with new"
                                    + " ones.");
            assertThat(String.join(" ", kubectl.run("explain", "service.spec.ports.targetPort")))
                    .contains("Number or name of the port to access on the pods targeted");
        }
    }
}
