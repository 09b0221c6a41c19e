package dev.kaptan.cli.envtest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.model.builtin.BetaKind;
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
        return apis("1.35", flags);
    }

    private static ServedApis apis(String release, String flags) {
        var required =
                "--emulated-version="
                        + release
                        + " --service-account-issuer=a"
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
                    --feature-gates=AllAlpha=true                | always false
                    --feature-gates=EnvFiles=maybe               | must be true or false
                    --runtime-config=coordination.k8s.io/v1beta1 | does not implement this API
                    --runtime-config=api/alpha=true              | does not implement this API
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

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1.34 | batch/v1=true                              |
                    1.34 | networking.k8s.io/v1beta1                  | ipaddresses servicecidrs
                    1.37 | networking.k8s.io/v1beta1                  |
                    1.35 | resource.k8s.io/v1beta2/devicetaintrules   |
                    1.36 | resource.k8s.io/v1beta2/devicetaintrules   | devicetaintrules
                    1.34 | api/all=true,api/beta=false                |
                    1.36 | api/all=false,storage.k8s.io/v1beta1       | volumeattributesclasses
                    1.34 | networking.k8s.io/v1beta1/ipaddresses=false,networking.k8s.io/v1beta1 | servicecidrs
                    1.34 | certificates.k8s.io/v1beta1                |
                    1.34 | certificates.k8s.io/v1beta1 --feature-gates=ClusterTrustBundle | clustertrustbundles
                    """)
    void aBetaVersionIsServedOnRequestIfTheReleaseHasIt(
            String release, String flags, String plurals) {
        assertThat(betas(release, flags))
                .extracting(BetaKind::plural)
                .containsExactly(plurals == null ? new String[0] : plurals.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"api/beta=true", "api/all=true"})
    void allBetaVersionsCanBeRequestedAtOnce(String flags) {
        assertThat(betas("1.34", flags)).hasSize(13);
    }

    @Test
    void aBetaVersionWithAKindThatIsNotImplementedIsRejected() {
        assertThatThrownBy(() -> betas("1.37", "certificates.k8s.io/v1beta1"))
                .hasMessageContaining("podcertificaterequests");
    }

    private static List<BetaKind> betas(String release, String flags) {
        return apis(release, "--runtime-config=" + flags).betas();
    }
}
