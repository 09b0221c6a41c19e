package dev.kaptan.agent.device;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;

/** Builds allocated ResourceClaims and Pods that use them. */
public final class TestResourceClaims {
    static final String DRIVER = "variable.example";

    private TestResourceClaims() {}

    /** Returns a claim that is allocated and reserved for a Pod. */
    public static ResourceClaim claim(String name, String driver, String podUid) {
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .withUid("uid-of-" + name)
                .endMetadata()
                .withNewSpec()
                .withNewDevices()
                .addNewRequest()
                .withName("r")
                .withNewExactly()
                .withDeviceClassName("any")
                .endExactly()
                .endRequest()
                .endDevices()
                .endSpec()
                .withNewStatus()
                .withNewAllocation()
                .withNewDevices()
                .addNewResult()
                .withDriver(driver)
                .withPool("pool")
                .withDevice("d")
                .withRequest("r")
                .endResult()
                .endDevices()
                .endAllocation()
                .addNewReservedFor()
                .withResource("pods")
                .withName("any")
                .withUid(podUid)
                .endReservedFor()
                .endStatus()
                .build();
    }

    /** A Pod whose first container uses a claim. */
    public static Pod using(String claim, Pod pod) {
        return new PodBuilder(pod)
                .editSpec()
                .addNewResourceClaim()
                .withName("device")
                .withResourceClaimName(claim)
                .endResourceClaim()
                .editFirstContainer()
                .editOrNewResources()
                .addNewClaim()
                .withName("device")
                .endClaim()
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }
}
