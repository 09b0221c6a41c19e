package dev.kaptan.api.model.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.SampleObjects;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.concurrent.TimeUnit;

class PodValidationTest {

    private static ObjectNode pod(String spec) {
        return SampleObjects.defaulted(
                "{apiVersion: v1, kind: Pod, metadata: {name: x, namespace: default}, spec: {%s}}"
                        .formatted(spec));
    }

    @Test
    void acceptsAnOrdinaryPod() {
        assertThat(SampleObjects.validationErrors(pod("containers: [{name: c, image: nginx}]")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "containers: []|spec.containers: Required value",
                "containers: [{name: c, image: x}], securityContext: {sysctls: [{name:"
                        + " kernel.SEM}]}|spec.securityContext.sysctls[0].name: Invalid value:"
                        + " \"kernel.SEM\": must have at most 253 characters and match regex"
                        + " ^([a-z0-9]",
                "containers: [{name: c, image: x}], securityContext: {sysctls: [{value:"
                        + " a}]}|spec.securityContext.sysctls[0].name: Required value",
                "containers: [{name: c, image: x}], securityContext: {sysctls: [{name: kernel.sem},"
                    + " {name: kernel/sem}]}|spec.securityContext.sysctls[1].name: Duplicate value:"
                    + " \"kernel.sem\"",
                "containers: [{image: x}]|spec.containers[0].name: Required value",
                "containers: [{name: c, image: x, securityContext: {seccompProfile: {type:"
                    + " Localhost}}}]|spec.containers[0].securityContext.seccompProfile.localhostProfile:"
                    + " Required value: must be set when seccomp type is Localhost",
                "containers: [{name: c, image: x}], securityContext: {seccompProfile: {type:"
                    + " Localhost, localhostProfile:"
                    + " ../x}}|spec.securityContext.seccompProfile.localhostProfile: Invalid value:"
                    + " \"../x\": must not contain '..'",
                "containers: [{name: c, image: x}], securityContext: {appArmorProfile: {type:"
                    + " Unconfined, localhostProfile:"
                    + " x}}|spec.securityContext.appArmorProfile.localhostProfile: Invalid value:"
                    + " \"x\": can only be set when AppArmor type is Localhost",
                "containers: [{name: c, image: x, restartPolicyRules: [{action: Restart, exitCodes:"
                    + " {operator: In, values: [1]}}]}]|spec.containers[0].restartPolicy: Required"
                    + " value: must specify restartPolicy when restart rules are used",
                "containers: [{name: c, image: x, restartPolicy:"
                        + " Maybe}]|spec.containers[0].restartPolicy: Unsupported value: \"Maybe\"",
                "containers: [{name: c, image: x, restartPolicy: Never, restartPolicyRules:"
                    + " [{action: Stop, exitCodes: {operator:"
                    + " In}}]}]|spec.containers[0].restartPolicyRules[0].action: Unsupported value:"
                    + " \"Stop\": supported values: \"Restart\", \"RestartAllContainers\"",
                "containers: [{name: c, image: x, restartPolicy: Never, restartPolicyRules:"
                    + " [{action: Restart}]}]|spec.containers[0].restartPolicyRules[0].exitCodes:"
                    + " Required value",
                "containers: [{name: c, image: x, restartPolicy: Never, restartPolicyRules:"
                        + " [{action: Restart, exitCodes:"
                        + " {}}]}]|spec.containers[0].restartPolicyRules[0].exitCodes.operator:"
                        + " Unsupported value: \"\": supported values: \"In\", \"NotIn\"",
                "containers: [{name: c}]|spec.containers[0].image: Required value",
                "containers: [{name: A_b, image: x}]|spec.containers[0].name: Invalid value:"
                        + " \"A_b\": a lowercase RFC 1123 label must consist of",
                "containers: [{name: c, image: x}, {name: c, image: z}]|spec.containers[1].name:"
                        + " Duplicate value: \"c\"",
                "containers: [{name: c, image: x, ports: [{containerPort:"
                    + " 70000}]}]|spec.containers[0].ports[0].containerPort: Invalid value: 70000:"
                    + " must be between 1 and 65535, inclusive",
                "containers: [{name: c, image: x, ports: [{containerPort: 80, name: a},"
                    + " {containerPort: 81, name: a}]}]|spec.containers[0].ports[1].name: Duplicate"
                    + " value: \"a\"",
                "containers: [{name: c, image: x, env: [{value:"
                        + " a}]}]|spec.containers[0].env[0].name: Required value",
                "containers: [{name: c, image: x, env: [{name: A, value: b, valueFrom: {fieldRef:"
                        + " {fieldPath: metadata.name}}}]}]|spec.containers[0].env[0].valueFrom:"
                        + " Invalid value: \"\": may not be specified when `value` is not empty",
                "containers: [{name: c, image: x, env: [{name: A, valueFrom: {fieldRef: {fieldPath:"
                        + " spec.foo}}}]}]|spec.containers[0].env[0].valueFrom.fieldRef.fieldPath:"
                        + " Invalid value: \"spec.foo\"",
                "containers: [{name: c, image: x, resources: {requests: {cpu: 2}, limits: {cpu:"
                    + " 1}}}]|spec.containers[0].resources.requests: Invalid value: \"2\": must be"
                    + " less than or equal to cpu limit of 1",
                "containers: [{name: c, image: x, resources: {limits: {cpu:"
                        + " -1}}}]|spec.containers[0].resources.limits[cpu]: Invalid value: \"-1\":"
                        + " must be greater than or equal to 0",
                "containers: [{name: c, image: x, volumeMounts: [{name: v, mountPath:"
                        + " /a}]}]|spec.containers[0].volumeMounts[0].name: Not found: \"v\"",
                "volumes: [{name: v, emptyDir: {}, hostPath: {path: /x}}], containers: [{name: c,"
                    + " image: x}]|spec.volumes[0].hostPath: Forbidden: may not specify more than 1"
                    + " volume type",
                "volumes: [{name: v, hostPath: {path: /x/../y}}], containers: [{name: c, image:"
                        + " x}]|spec.volumes[0].hostPath.path: Invalid value: \"/x/../y\": must not"
                        + " contain '..'",
                "restartPolicy: Sometimes, containers: [{name: c, image: x}]|spec.restartPolicy:"
                        + " Unsupported value: \"Sometimes\": supported values: \"Always\","
                        + " \"OnFailure\", \"Never\"",
                "containers: [{name: c, image: x, livenessProbe:"
                        + " {}}]|spec.containers[0].livenessProbe: Required value: must specify a"
                        + " handler type",
                "containers: [{name: c, image: x, livenessProbe: {exec: {command: [a]},"
                    + " successThreshold: 2}}]|spec.containers[0].livenessProbe.successThreshold:"
                    + " Invalid value: 2: must be 1",
                "initContainers: [{name: i, image: x, readinessProbe: {exec: {command: [a]}}}],"
                    + " containers: [{name: c, image: x}]|spec.initContainers[0].readinessProbe:"
                    + " Forbidden: may not be set for init containers without restartPolicy=Always",
                "activeDeadlineSeconds: 0, containers: [{name: c, image:"
                        + " x}]|spec.activeDeadlineSeconds: Invalid value: 0: must be between 1 and"
                        + " 2147483647, inclusive",
                "tolerations: [{operator: Equal, value: a}], containers: [{name: c, image:"
                    + " x}]|spec.tolerations[0].operator: Invalid value: \"Equal\": operator must"
                    + " be Exists when `key` is empty",
                "nodeSelector: {a: 'b c'}, containers: [{name: c, image: x}]|spec.nodeSelector:"
                        + " Invalid value: \"b c\": a valid label must be an empty string",
            })
    void rejectsWhatUpstreamRejects(String spec, String objection) {
        assertThat(SampleObjects.validationErrors(pod(spec))).contains(objection);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nodeAffinity: {R: {nodeSelectorTerms: [{matchExpressions: [{key: a}]}]}}|operator:"
                        + " Invalid value: \"\": not a valid selector operator",
                "nodeAffinity: {R: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Gt,"
                    + " values: ['1', '2']}]}]}}|values: Required value: must be specified single"
                    + " value when `operator` is 'Lt' or 'Gt'",
                "nodeAffinity: {R: {nodeSelectorTerms: [{matchFields: [{key: a, operator: In,"
                        + " values: [b]}]}]}}|key: Invalid value: \"a\": not a valid field selector"
                        + " key",
                "nodeAffinity: {P: [{weight: 1, preference: {matchExpressions: [null]}}]}|operator:"
                        + " Invalid value: \"\": not a valid selector operator",
                "podAffinity: {R: [{topologyKey: a, labelSelector: {matchExpressions: [{key:"
                        + " a}]}}]}|operator: Invalid value: \"\": not a valid selector operator",
                "podAntiAffinity: {P: [{weight: 1}]}|podAffinityTerm.topologyKey: Required value:"
                        + " can not be empty",
            })
    void rejectsAffinityThatTheSchedulerCannotParse(String affinity, String objection) {
        String written =
                affinity.replace("R:", "requiredDuringSchedulingIgnoredDuringExecution:")
                        .replace("P:", "preferredDuringSchedulingIgnoredDuringExecution:");
        ObjectNode pod = pod("containers: [{name: c, image: x}], affinity: {" + written + "}");
        assertThat(SampleObjects.validationErrors(pod)).contains(objection);
    }

    @ParameterizedTest
    @CsvSource({
        "containers, spec.containers[1].name: Required value",
        "initContainers, spec.initContainers[0].name: Required value",
        "schedulingGates, spec.schedulingGates[0]: Invalid value",
        "tolerations, spec.tolerations[0].operator: Invalid value",
        "topologySpreadConstraints, spec.topologySpreadConstraints[0].maxSkew: Invalid value",
        "volumes, spec.volumes[0].name: Required value",
    })
    void aNullInAListIsAnEmptyItem(String list, String objection) {
        String nulls = list.equals("containers") ? "" : ", " + list + ": [null]";
        String more = list.equals("containers") ? ", null" : "";
        ObjectNode pod = pod("containers: [{name: c, image: x}" + more + "]" + nulls);
        assertThat(SampleObjects.validationErrors(pod)).contains(objection);
    }

    @Test
    void namesAndLabelsFollowTheRules() {
        ObjectNode pod =
                SampleObjects.defaulted(
                        "{apiVersion: v1, kind: Pod, metadata: {name: Web, namespace: default,"
                            + " labels: {a b: c}, annotations: {'/x': z}, finalizers: [mine],"
                            + " ownerReferences: [{kind: A}]}, spec: {containers: [{name: c, image:"
                            + " x}]}}");
        assertThat(SampleObjects.validationErrors(pod))
                .contains("metadata.name: Invalid value: \"Web\"")
                .contains("metadata.labels: Invalid value: \"a b\"")
                .contains(
                        "metadata.annotations: Invalid value: \"/x\": prefix part must be"
                                + " non-empty")
                .contains(
                        "metadata.finalizers[0]: Invalid value: \"mine\": name is neither a"
                                + " standard finalizer name nor is it fully qualified")
                .contains("metadata.ownerReferences[0].uid: Required value: must not be empty");
    }

    @Test
    void anUpdateMayChangeImagesOnly() {
        ObjectNode old =
                pod(
                        "nodeName: node, containers: [{name: c, image: x}], tolerations: [{key: a,"
                                + " operator: Exists}]");
        ObjectNode image = old.deepCopy();
        Json.objectsAt(image, "spec", "containers").getFirst().put("image", "y");
        assertThat(SampleObjects.validationErrors(image, old)).isEmpty();

        ObjectNode moved = old.deepCopy();
        Json.ensureObject(moved, "spec").put("nodeName", "m");
        assertThat(SampleObjects.validationErrors(moved, old))
                .startsWith(
                        "spec: Forbidden: pod updates may not change fields other than"
                                + " `spec.containers[*].image`,")
                .contains("changed: nodeName");

        ObjectNode more = old.deepCopy();
        more.withArray("/spec/containers").addObject().put("name", "d").put("image", "z");
        assertThat(SampleObjects.validationErrors(more, old))
                .contains(
                        "spec.containers: Forbidden: pod updates may not add or remove containers");

        ObjectNode mirror = old.deepCopy();
        mirror.withObject("/metadata/annotations").put("kubernetes.io/config.mirror", "uid");
        var annotation = "metadata.annotations[kubernetes.io/config.mirror]: Forbidden: may not ";
        assertThat(SampleObjects.validationErrors(mirror, old))
                .isEqualTo(annotation + "add mirror pod annotation");
        assertThat(SampleObjects.validationErrors(old, mirror))
                .isEqualTo(annotation + "remove or update mirror pod annotation");

        ObjectNode intolerant = old.deepCopy();
        Json.ensureObject(intolerant, "spec").remove("tolerations");
        assertThat(SampleObjects.validationErrors(intolerant, old))
                .contains("existing toleration can not be modified except its tolerationSeconds");
    }

    @Test
    void aTerminatedContainerStaysTerminated() {
        ObjectNode old = pod("restartPolicy: Never, containers: [{name: c, image: x}]");
        old.set(
                "status",
                SampleObjects.tree(
                        "containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]"));
        ObjectNode now = old.deepCopy();
        now.set(
                "status",
                SampleObjects.tree("containerStatuses: [{name: c, state: {running: {}}}]"));
        assertThat(statusErrors(now, old).toString())
                .contains("may not be transitioned to non-terminated state");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restartPolicy: Always|0",
                "restartPolicy: OnFailure|1",
                "restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator:"
                        + " In, values: [7]}}]|7",
                "restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers,"
                        + " exitCodes: {operator: In, values: [7]}}]|0",
            })
    void aContainerWithItsOwnRestartPolicyMayRestart(String policy, int code) {
        ObjectNode old =
                pod(
                        "restartPolicy: Never, containers: [{name: c, image: x, %s}]"
                                .formatted(policy));
        old.set(
                "status",
                SampleObjects.tree(
                        "containerStatuses: [{name: c, state: {terminated: {exitCode: %d}}}]"
                                .formatted(code)));
        ObjectNode now = old.deepCopy();
        now.set(
                "status",
                SampleObjects.tree("containerStatuses: [{name: c, state: {running: {}}}]"));
        assertThat(statusErrors(now, old)).isEmpty();
    }

    @Test
    void warnsAboutSurprisingSettings() {
        ObjectNode pod =
                pod(
                        "nodeSelector: {beta.kubernetes.io/os: linux}, containers: [{name: c,"
                            + " image: x, env: [{name: A}, {name: A}], ports: [{containerPort: 80},"
                            + " {containerPort: 80}], resources: {limits: {memory: 100m}}}]");
        assertThat(SampleObjects.kindOf(pod).strategy().warnings(pod, null))
                .containsExactlyInAnyOrder(
                        "spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use"
                                + " \"kubernetes.io/os\" instead",
                        "spec.containers[0].env[1]: hides previous definition of \"A\", which may"
                                + " be dropped when using apply",
                        "spec.containers[0].ports[1]: duplicate port definition with"
                                + " spec.containers[0].ports[0]",
                        "spec.containers[0].resources.limits[memory]: fractional byte value"
                                + " \"100m\" is invalid, must be an integer",
                        "spec.containers[0].resources.requests[memory]: fractional byte value"
                                + " \"100m\" is invalid, must be an integer");
        assertThat(SampleObjects.validationErrors(pod)).isEmpty();
    }

    @Test
    void droppingEmptyFieldsIsNotAChange() {
        ObjectNode old =
                pod(
                        "nodeSelector: {}, tolerations: [], containers: [{name: c, image: x, args:"
                                + " []}]");
        ObjectNode written = pod("containers: [{name: c, image: x}]");
        assertThat(SampleObjects.validationErrors(written, old)).isEmpty();
        old.withObject("/metadata").put("generation", 3);
        SampleObjects.kindOf(written).strategy().prepareForUpdate(written, old);
        assertThat(written.at("/metadata/generation").asInt()).isEqualTo(3);
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void longListsAreNotComparedPairByPair() {
        ObjectNode pod =
                SampleObjects.defaulted(
                        "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: default}, spec:"
                                + " {containers: [{name: a, image: b}]}}");
        ObjectNode spec = Json.ensureObject(pod, "spec");
        ObjectNode container = Json.objectsAt(spec, "containers").getFirst();
        var constraints = spec.putArray("topologySpreadConstraints");
        var ports = container.putArray("ports");
        var policies = container.putArray("resizePolicy");
        for (int i = 0; i < 100_000; i++) {
            constraints.addObject().put("topologyKey", "k" + i).put("maxSkew", 1);
            ports.addObject();
            policies.addObject();
        }
        assertThat(SampleObjects.validationErrors(pod)).isNotEmpty();
    }

    private static List<Cause> statusErrors(ObjectNode now, ObjectNode old) {
        Field pod = Field.of(now);
        SampleObjects.kindOf(now).strategy().validateStatusUpdate(pod, Field.of(old));
        return pod.causes();
    }
}
