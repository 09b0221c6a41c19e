package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for ServiceCIDRs (KEP-1880), based on upstream's registry/networking/servicecidr.
 */
public final class ServiceCidrStrategy extends StatusStrategy {
    private final KubernetesRelease release;

    public ServiceCidrStrategy(KubernetesRelease release) {
        this.release = release;
    }

    @Override
    public void validateCreate(Field range) {
        Field cidrs = range.get("spec", "cidrs");
        List<String> texts = cidrs.texts();
        cidrs.require("at least one CIDR required");
        cidrs.invalidIf(texts.size() > 2, "may only hold up to 2 values");
        cidrs.invalidIf(
                texts.size() == 2
                        && texts.stream().allMatch(cidr -> cidrError(cidr).isEmpty())
                        && texts.get(0).contains(":") == texts.get(1).contains(":"),
                "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                        + " 2001:db8::/64");
        for (int i = 0; i < Math.min(texts.size(), 2); i++) {
            String error = cidrError(texts.get(i));
            cidrs.item(i).invalidIf(!error.isEmpty(), error);
        }
    }

    private static String cidrError(String cidr) {
        return String.join(", ", IpFields.canonicalCidr(cidr));
    }

    /** A ServiceCIDR may become dual-stack, but its existing CIDRs are immutable. */
    @Override
    public void validateUpdate(Field range, Field old) {
        Field before = old.get("spec", "cidrs");
        Field cidrs = range.get("spec", "cidrs");
        if (cidrs.size() < before.size() || cidrs.size() > 2) {
            cidrs.invalid("field is immutable");
            return;
        }
        validateCreate(range);
        for (int i = 0; i < before.size(); i++) {
            range.get("spec", "cidrs").item(i).or("").requireUnchanged(before.item(i));
        }
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }

    @Override
    public List<String> resetFields(String subresource) {
        return !subresource.isEmpty() && release.isAtLeast(KubernetesRelease.V1_36)
                ? List.of("metadata", "spec")
                : super.resetFields(subresource);
    }
}
