package dev.kaptan.standalone.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.KaptanVersion;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class VersionSkewTest {

    private static VersionSkew of(String own) {
        return new VersionSkew(new KaptanVersion(own));
    }

    private static Node controlPlaneNode(String release, String ready) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName("first")
                .addToLabels("node-role.kubernetes.io/control-plane", "")
                .endMetadata()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .withNewNodeInfo()
                .withKubeletVersion("v1.37.0+kaptan." + release)
                .endNodeInfo()
                .endStatus()
                .build();
    }

    @Test
    void aJoiningHostNeedsTheReleaseOfTheServerWhateverApiThatServes() {
        of("0.2.0").requireSameAs("v1.34.0+kaptan.0.2.0");
        assertThatThrownBy(() -> of("0.2.0").requireSameAs("v1.37.0+kaptan.0.2.1"))
                .hasMessage(
                        "the cluster runs Kaptan 0.2.1, and this host has Kaptan 0.2.0: install"
                                + " 0.2.1 here, then join again");
        assertThatThrownBy(() -> of("0.2.0").requireSameAs("v1.37.0"))
                .hasMessageContaining("only a Kaptan cluster can be joined");
    }

    @ParameterizedTest
    @CsvSource({
        "0.2.0, 0.1.7, false, ",
        "1.0.0, 0.9.0, false, ",
        "0.1.8, 0.1.7, true, ",
        "0.1.0, 0.2.0, true, ",
        "0.2.0, 0.1.7, true, upgrade the control plane nodes first",
        "0.3.0, 0.1.7, false, one minor version at a time",
        "0.1.0, 0.3.0, true, one minor version at a time",
        "1.1.0, 0.1.0, false, one minor version at a time"
    })
    void anUpgradeTakesOneMinorVersionAndBeginsWithTheControlPlane(
            String own, String other, boolean worker, String expected) {
        var problem = of(own).upgradeProblem(List.of(controlPlaneNode(other, "True")), worker);
        if (expected == null) {
            assertThat(problem).isNull();
        } else {
            assertThat(problem).startsWith("node first runs Kaptan " + other).endsWith(expected);
        }
    }

    @Test
    void aLostNodeDoesNotPreventAnUpgrade() {
        var lost = controlPlaneNode("0.1.0", "Unknown");
        assertThat(of("0.3.0").upgradeProblem(List.of(lost), false)).isNull();
    }
}
