package dev.kaptan.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class ApiServerFlagsTest {

    private static ServedApis apis(String flags) {
        var required =
                "--emulated-version=1.35 --service-account-issuer=a"
                        + " --service-account-signing-key-file=b --service-account-key-file=c ";
        return ApiServerFlags.parse((required + flags).split(" ")).apis.apis();
    }

    private static List<String> served(String runtimeConfig) {
        var apis = apis("--runtime-config=" + runtimeConfig);
        return BuiltInKinds.kinds(apis.release()).all().stream()
                .filter(apis.enabled())
                .map(Kind::plural)
                .filter(plural -> !plural.isEmpty())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--etcd-servers http://127.0.0.1:1 --allow-privileged -v=5 --insecure-port=0",
                "--audit-log-format json --audit-log-maxage=0",
                "--feature-gates=WatchList=true,ContainerStopSignals=false,AllAlpha=false",
                "--feature-gates=EnvFiles=false --feature-gates=kube:EnvFiles=true",
                "--runtime-config=api/all=true,api/alpha=false,batch/v1beta1=false,apps/v1"
            })
    void flagsThatDescribeTheDefaultsAreAccepted(String flags) {
        assertThat(apis(flags).release()).isEqualTo(KubernetesRelease.V1_35);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    --authorization-mode=Webhook                 | supports only RBAC
                    -v 5 --token-auth-file tokens.csv            | not supported: --token-auth-file=tokens.csv
                    --allow-privileged=false                     | not supported: --allow-privileged=false
                    --audit-log-format=legacy                    | not supported: --audit-log-format=legacy
                    --feature-gates=Unknown=true                 | does not know this gate
                    --feature-gates=ContainerStopSignals=true    | does not implement this alpha feature
                    --feature-gates=WatchList=false              | always true
                    --feature-gates=MutatingAdmissionPolicy=true | always false
                    --feature-gates=EnvFiles=maybe               | must be true or false
                    --runtime-config=resource.k8s.io/v1beta1     | serves the stable APIs
                    --runtime-config=api/beta=true               | serves the stable APIs
                    """)
    void aFlagThatCannotBeHonouredIsRejected(String flags, String message) {
        assertThatThrownBy(() -> apis(flags)).hasMessageContaining(message);
    }

    @Test
    void featureGatesSwitchInBothDirections() {
        var release = apis("--feature-gates=EnvFiles=false,HPAScaleToZero=true").release();
        assertThat(release.enables(FeatureGate.ENV_FILES)).isFalse();
        assertThat(release.enables(FeatureGate.HPA_SCALE_TO_ZERO)).isTrue();
        assertThat(release.enables(FeatureGate.IMAGE_VOLUME)).isTrue();
    }

    @Test
    void theMostSpecificRuntimeConfigWins() {
        assertThat(served("batch/v1/cronjobs=false,batch/v1=true,api/v1/pods,api/all=false"))
                .containsExactlyInAnyOrder("jobs", "pods");
    }
}
