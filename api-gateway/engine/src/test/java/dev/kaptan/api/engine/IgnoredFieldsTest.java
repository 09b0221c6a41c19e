package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.util.List;

class IgnoredFieldsTest {
    @AutoClose private final TestServer cluster = new TestServer();

    private List<String> warnings(String context) {
        var call =
                TestServer.call(
                                "POST",
                                "/api/v1/namespaces/default/podtemplates",
                                "{metadata: {generateName: t}, template: {spec: {containers: [{name: c, image: i, securityContext: %s}]}}}"
                                        .formatted(context))
                        .typed("application/yaml");
        return ((ApiResponse.Document) cluster.send(call)).warnings();
    }

    private void addNode(String name, String version) {
        cluster.post(
                "/api/v1/nodes",
                "{\"metadata\":{\"name\":\"%s\"},\"status\":{\"nodeInfo\":{\"kubeletVersion\":\"%s\"}}}"
                        .formatted(name, version));
    }

    @Test
    void aFieldWithoutEffectGetsAWarningOnceKaptanHasANode() {
        var label = "{seLinuxOptions: {type: spc_t}}";
        addNode("upstream", "v1.37.0");
        assertThat(warnings(label)).isEmpty();

        addNode("own", "v1.37.0+kaptan.0.1.0");
        assertThat(warnings(label))
                .singleElement()
                .asString()
                .startsWith(
                        "template.spec.containers[0].securityContext.seLinuxOptions: Kaptan ignores"
                                + " this field. SELinux");
        assertThat(warnings("{seLinuxOptions: {}, procMount: Default}")).isEmpty();
    }
}
