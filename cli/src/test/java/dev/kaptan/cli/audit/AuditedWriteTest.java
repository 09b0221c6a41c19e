package dev.kaptan.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

class AuditedWriteTest {

    private static ObjectNode event(String verb, String subresource, int code) {
        return Json.parseObject(
                """
                {"stage":"ResponseComplete","verb":"%s","user":{"username":"ann"},
                 "userAgent":"kubectl/v1.35.0 (linux/amd64)",
                 "objectRef":{"resource":"deployments","namespace":"shop","name":"web",
                   "apiGroup":"apps","subresource":"%s"},
                 "responseStatus":{"code":%d},
                 "requestObject":{"spec":{"replicas":3}},
                 "requestReceivedTimestamp":"2026-12-23T10:15:30.123456Z"}\
                """
                        .formatted(verb, subresource, code)
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @CsvSource({"deployment/web", "deploy/web", "deployments/web", "Deployment/web"})
    void acceptsKubectlStyleObjectNames(String text) {
        assertThat(AuditedWrite.of(event("patch", "", 200), AuditObjectRef.of(text, "shop"), false))
                .isEqualTo(
                        new AuditedWrite(
                                "2026-12-23T10:15:30Z",
                                "ann",
                                "kubectl/v1.35.0",
                                "patch: spec.replicas=3"));
    }

    @ParameterizedTest
    @CsvSource({"get, '', 200", "patch, '', 409", "update, status, 200"})
    void ignoresRequestsThatChangedNothing(String verb, String subresource, int code) {
        var target = AuditObjectRef.of("deployment/web", "shop");
        assertThat(AuditedWrite.of(event(verb, subresource, code), target, false)).isNull();
    }

    @Test
    void ignoresOtherObjects() {
        var event = event("delete", "", 200);
        assertThat(AuditedWrite.of(event, AuditObjectRef.of("deployment/web", "default"), false))
                .isNull();
        assertThat(AuditedWrite.of(event, AuditObjectRef.of("service/web", "shop"), false))
                .isNull();
        assertThatThrownBy(() -> AuditObjectRef.of("web", "shop"))
                .hasMessageContaining("deployment/web");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'spec':{'$setElementOrder/containers':[{'name':'a'}],'paused':true}}"
                        + "| patch: spec.paused=true",
                "[{'op':'replace','path':'/spec/replicas','value':2},"
                        + "{'op':'add','path':'/metadata/labels/a~1b','value':'c'},"
                        + "{'op':'remove','path':'/spec/paused'}]"
                        + "| patch: spec.replicas=2, metadata.labels.a/b=\"c\", spec.paused=null",
                "{'apiVersion':'apps/v1','kind':'Deployment',"
                        + "'metadata':{'name':'web','namespace':'shop'},'spec':{'replicas':2}}"
                        + "| patch: spec.replicas=2",
            })
    void showsTheFieldsSetByEveryPatchType(String patch, String what) {
        var event = event("patch", "", 200);
        event.set("requestObject", Json.parse(patch.replace('\'', '"')));
        assertThat(AuditedWrite.of(event, AuditObjectRef.of("deployment/web", "shop"), false))
                .extracting(AuditedWrite::summary)
                .isEqualTo(what);
    }

    @Test
    void ignoresDryRuns() {
        var event = event("patch", "", 200);
        event.put("requestURI", "/apis/apps/v1/namespaces/shop/deployments/web?dryRun=All&force=1");
        assertThat(AuditedWrite.of(event, AuditObjectRef.of("deployment/web", "shop"), false))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "greeting/ada, greetings, shop",
        "Policy/ada, policies, ''",
        "switches.example.com/ada, switches, ''",
        "switch/ada, switches, shop",
        "namespace/ada, namespaces, ada",
    })
    void findsCustomAndClusterScopedKinds(String text, String resource, String namespace) {
        var event = event("create", "", 201);
        var about = event.putObject("objectRef");
        about.put("resource", resource).put("namespace", namespace).put("name", "ada");
        assertThat(AuditedWrite.of(event, AuditObjectRef.of(text, "shop"), false)).isNotNull();
    }
}
