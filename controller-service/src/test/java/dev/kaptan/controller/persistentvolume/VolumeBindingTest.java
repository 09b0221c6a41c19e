package dev.kaptan.controller.persistentvolume;

import static dev.kaptan.controller.persistentvolume.StorageModel.claim;
import static dev.kaptan.controller.persistentvolume.StorageModel.volume;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.volume.StorageAnnotations;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;

import org.junit.jupiter.api.Test;

import java.util.Map;

class VolumeBindingTest {
    private final StorageModel model = new StorageModel();

    private void standardClass() {
        var standard = DirectoryStorageClass.standard();
        standard.getMetadata().setCreationTimestamp("2026-01-01T00:00:00Z");
        model.classes.put("standard", standard);
    }

    @Test
    void bindsAClaimToTheSmallestVolumeThatFits() {
        model.add(volume("large", "10Gi").build())
                .add(volume("small", "1Gi").build())
                .add(volume("right", "5Gi").build())
                .add(claim("c", "2Gi").build())
                .settle();
        assertThat(model.volumeOf("c")).isEqualTo("right");
        assertThat(model.phaseOf("c")).isEqualTo("Bound");
        assertThat(PersistentVolumePlanner.phase(model.volumes.get("right"))).isEqualTo("Bound");
        assertThat(PersistentVolumePlanner.phase(model.volumes.get("large")))
                .isEqualTo("Available");
    }

    @Test
    void matchesClassAccessModesAndLabels() {
        var labelled =
                volume("labelled", "1Gi", "ReadWriteMany", "ReadWriteOnce")
                        .editMetadata()
                        .addToLabels("disk", "ssd")
                        .endMetadata()
                        .build();
        model.add(volume("classy", "1Gi").editSpec().withStorageClassName("x").endSpec().build())
                .add(volume("plain", "1Gi").build())
                .add(labelled)
                .add(claim("many", "1Gi", "ReadWriteMany").build())
                .add(
                        claim("ssd", "1Gi")
                                .editSpec()
                                .withSelector(
                                        new LabelSelectorBuilder()
                                                .addToMatchLabels("disk", "ssd")
                                                .build())
                                .endSpec()
                                .build())
                .settle();
        assertThat(model.volumeOf("many")).isEqualTo("labelled");
        assertThat(model.phaseOf("ssd")).isEqualTo("Pending");
        assertThat(model.events)
                .contains(
                        "FailedBinding: no persistent volumes available for this claim and no"
                                + " storage class is set");
    }

    @Test
    void reservesAPreBoundVolumeForItsClaim() {
        var held =
                volume("held", "1Gi")
                        .editSpec()
                        .withNewClaimRef()
                        .withNamespace("ns")
                        .withName("late")
                        .endClaimRef()
                        .endSpec()
                        .build();
        model.add(held).add(claim("early", "1Gi").build()).settle();
        assertThat(model.phaseOf("early")).isEqualTo("Pending");
        model.add(claim("late", "1Gi").build()).settle();
        assertThat(model.volumeOf("late")).isEqualTo("held");
    }

    @Test
    void reportsWhyAClaimCannotBindToTheVolumeThatItNames() {
        model.add(volume("v", "1Gi").build())
                .add(claim("c", "2Gi").editSpec().withVolumeName("v").endSpec().build())
                .settle();
        assertThat(model.events)
                .contains(
                        "VolumeMismatch: Cannot bind to requested volume \"v\": requested PV is too"
                                + " small");
    }

    @Test
    void waitsForTheFirstPodAndThenProvisionsAVolume() {
        standardClass();
        var bare = claim("c", "1Gi").editSpec().withStorageClassName(null).endSpec().build();
        model.add(bare).settle();
        assertThat(bare.getSpec().getStorageClassName()).isEqualTo("standard");
        assertThat(model.phaseOf("c")).isEqualTo("Pending");
        assertThat(model.volumes).isEmpty();
        assertThat(model.events)
                .contains(
                        "WaitForFirstConsumer: waiting for first consumer to be created before"
                                + " binding");
        bare.getMetadata().getAnnotations().put(StorageAnnotations.SELECTED_NODE, "n1");
        model.settle();
        assertThat(model.volumeOf("c")).isEqualTo("pvc-uid-c");
        assertThat(model.phaseOf("c")).isEqualTo("Bound");
    }

    @Test
    void populatesAVolumeWithoutAPodAndLeavesNoPartialCopy() {
        standardClass();
        var copy =
                claim("copy", "1Gi")
                        .editSpec()
                        .withStorageClassName("standard")
                        .withNewDataSource(null, "PersistentVolumeClaim", "c")
                        .endSpec()
                        .build();
        assertThat(model.add(copy).plan(copy))
                .anyMatch(step -> step instanceof VolumeSyncStep.Provision);
        copy.getMetadata().setFinalizers(DirectoryStorageClass.finalizersOf(copy, true));
        model.settle();
        assertThat(model.phaseOf("copy")).isEqualTo("Bound");
        assertThat(copy.getMetadata().getFinalizers()).isEmpty();

        var unwanted = claim("unwanted", "1Gi").build();
        unwanted.getMetadata().setFinalizers(DirectoryStorageClass.finalizersOf(unwanted, true));
        unwanted.getMetadata().setDeletionTimestamp("2026-01-01T00:00:00Z");
        model.add(unwanted).settle();
        assertThat(model.erased).containsExactly("pvc-uid-unwanted");
        assertThat(model.claims).doesNotContainKey("unwanted");
    }

    @Test
    void deletesTheDataWithItsClaimOnlyUnderTheDeletePolicy() {
        standardClass();
        for (var policy : new String[] {"Delete", "Retain"}) {
            var created =
                    claim(policy, "1Gi")
                            .editMetadata()
                            .addToAnnotations(StorageAnnotations.SELECTED_NODE, "n1")
                            .endMetadata()
                            .editSpec()
                            .withStorageClassName("standard")
                            .endSpec()
                            .build();
            model.add(created).settle();
            model.volumes
                    .get("pvc-uid-" + policy)
                    .getSpec()
                    .setPersistentVolumeReclaimPolicy(policy);
            model.settle();
            model.delete(policy);
            model.settle();
        }
        assertThat(model.erased).containsExactly("pvc-uid-Delete");
        assertThat(PersistentVolumePlanner.phase(model.volumes.get("pvc-uid-Retain")))
                .isEqualTo("Released");
        model.add(
                        claim("next", "1Gi")
                                .editSpec()
                                .withStorageClassName("standard")
                                .endSpec()
                                .build())
                .settle();
        assertThat(model.volumeOf("next")).as("another claim's data").isNull();
    }

    @Test
    void expandsAVolumeWithItsClaim() {
        standardClass();
        var created =
                claim("c", "1Gi")
                        .editMetadata()
                        .addToAnnotations(StorageAnnotations.SELECTED_NODE, "n1")
                        .endMetadata()
                        .editSpec()
                        .withStorageClassName("standard")
                        .endSpec()
                        .build();
        model.add(created).settle();
        created.getSpec().getResources().setRequests(Map.of("storage", new Quantity("3Gi")));
        model.settle();
        assertThat(model.volumes.get("pvc-uid-c").getSpec().getCapacity())
                .isEqualTo(created.getStatus().getCapacity())
                .containsEntry("storage", new Quantity("3Gi"));
    }

    @Test
    void leavesAManuallyCreatedVolumeAlone() {
        var mine =
                volume("mine", "1Gi")
                        .editSpec()
                        .withPersistentVolumeReclaimPolicy("Delete")
                        .endSpec()
                        .build();
        model.add(mine).add(claim("c", "1Gi").build()).settle();
        model.delete("c");
        model.settle();
        assertThat(PersistentVolumePlanner.phase(model.volumes.get("mine"))).isEqualTo("Failed");
        assertThat(model.events)
                .containsOnlyOnce(
                        "VolumeFailedDelete: error getting deleter volume plugin for volume"
                                + " \"mine\": no deletable volume plugin matched");
    }

    @Test
    void reportsThatAClaimsDataIsLost() {
        model.add(volume("v", "1Gi").build()).add(claim("c", "1Gi").build()).settle();
        model.volumes.clear();
        model.settle();
        assertThat(model.phaseOf("c")).isEqualTo("Lost");
        assertThat(model.events)
                .containsOnlyOnce(
                        "ClaimLost: Bound claim has lost its PersistentVolume. Data on the volume"
                                + " is lost!");
    }

    @Test
    void reportsAMissingClassAndOneWithoutAProvisioner() {
        model.classes.put(
                "old",
                new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("old")
                        .endMetadata()
                        .withProvisioner("kubernetes.io/no-provisioner")
                        .build());
        model.classes.put(
                "cloud",
                new StorageClassBuilder()
                        .withNewMetadata()
                        .withName("cloud")
                        .endMetadata()
                        .withProvisioner("csi.example.com")
                        .build());
        for (var name : new String[] {"none", "old", "cloud"}) {
            model.add(claim(name, "1Gi").editSpec().withStorageClassName(name).endSpec().build());
        }
        model.settle();
        assertThat(model.events)
                .contains(
                        "ProvisioningFailed: storageclass.storage.k8s.io \"none\" not found",
                        "ProvisioningFailed: no volume plugin matched name:"
                                + " kubernetes.io/no-provisioner")
                .anyMatch(text -> text.startsWith("ExternalProvisioning: Waiting for a volume"));
        assertThat(model.claims.get("cloud").getMetadata().getAnnotations())
                .containsEntry(StorageAnnotations.PROVISIONER, "csi.example.com");
    }
}
