package dev.kaptan.api.engine.rest.service;

import dev.kaptan.api.model.builtin.service.ClusterIpValidation;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.net.IpFamily;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Decides the IP families of a Service from its policy, its addresses and the families of the
 * cluster (KEP-563). It allocates nothing.
 *
 * @param configured the families of the cluster's Service ranges; the first is the default
 */
record IpFamilyDefaulter(List<IpFamily> configured) {
    private static final String POLICY = "ipFamilyPolicy";
    private static final String FAMILIES = "ipFamilies";
    private static final String ADDRESSES = "clusterIPs";
    private static final String SINGLE = "SingleStack";
    private static final String PREFER = "PreferDualStack";
    private static final String REQUIRE = "RequireDualStack";

    /**
     * Completes {@code ipFamilyPolicy} and {@code ipFamilies} in place, and removes the second
     * address from a Service that becomes single-stack.
     *
     * @param spec the spec of a Service that is not of type ExternalName
     * @param old the stored spec; empty for a new Service
     * @throws ApiException Invalid if the fields contradict each other or the cluster
     */
    void apply(String name, ObjectNode spec, JsonNode old) {
        if (spec.has("clusterIP") && spec.path(ADDRESSES).isEmpty()) {
            spec.putArray(ADDRESSES).add(spec.get("clusterIP"));
        }
        if (keepsItsPreference(spec, old)) {
            return;
        }
        // The endpoints of such a Service are managed by hand, and may be of any family.
        boolean anyFamily =
                Json.text(spec, "clusterIP").equals("None") && spec.path("selector").isEmpty();
        if (!spec.has(POLICY)) {
            spec.put(POLICY, old.path(POLICY).asString(anyFamily ? REQUIRE : SINGLE));
        }
        Field field = Field.of(spec, "spec");
        ClusterIpValidation.validate(field);
        requireValid(name, field);
        applyPolicy(field, old, ADDRESSES, "cluster IP", "cluster IPs");
        applyPolicy(field, old, FAMILIES, "IP family", "IP families");
        ArrayNode families = spec.withArrayProperty(FAMILIES);
        addFamiliesOfAddresses(field.get(ADDRESSES), families);
        requireValid(name, field);
        if (!anyFamily) {
            checkConfigured(field);
            requireValid(name, field);
        }
        if (families.isEmpty()) {
            families.add(configured.getFirst().toString());
        }
        if (families.size() == 1
                && !field.get(POLICY).is(SINGLE)
                && (anyFamily || configured.size() > 1)) {
            families.add(IpFamily.named(families.get(0).asString()).other().toString());
        }
    }

    /**
     * An unrelated update adds no address to a Service that was created in a single-stack cluster.
     */
    private static boolean keepsItsPreference(ObjectNode spec, JsonNode old) {
        return Json.text(spec, POLICY).equals(PREFER)
                && List.of("type", POLICY, FAMILIES, ADDRESSES).stream()
                        .allMatch(each -> spec.path(each).equals(old.path(each)));
    }

    /**
     * Shortens a list that is unchanged to what the policy allows, and rejects any other that
     * misfits.
     */
    private static void applyPolicy(
            Field spec, JsonNode old, String list, String singular, String plural) {
        Field policy = spec.get(POLICY);
        JsonNode values = spec.get(list).value();
        if (!policy.is(SINGLE)) {
            policy.invalidIf(
                    !values.isEmpty() && values.size() < old.path(list).size(),
                    "must be 'SingleStack' to release the secondary " + singular);
        } else if (values.size() > 1 && values.equals(old.path(list))) {
            spec.object().putArray(list).add(values.get(0));
        } else {
            policy.invalidIf(
                    values.size() > 1,
                    "must be 'RequireDualStack' or 'PreferDualStack' when multiple %s are specified"
                            .formatted(plural));
        }
    }

    private void addFamiliesOfAddresses(Field addresses, ArrayNode families) {
        for (int i = families.size(); i < addresses.size() && !addresses.item(0).is("None"); i++) {
            var family = IpFamily.of(addresses.item(i).text());
            if (configured.contains(family)) {
                families.add(family.toString());
            } else {
                addresses
                        .item(i)
                        .invalidValue(
                                addresses.value(), family + " is not configured on this cluster");
            }
        }
    }

    private void checkConfigured(Field spec) {
        Field policy = spec.get(POLICY);
        policy.invalidIf(
                policy.is(REQUIRE) && configured.size() < 2,
                "this cluster is not configured for dual-stack services");
        for (Field family : spec.get(FAMILIES).items()) {
            family.invalidIf(
                    !configured.contains(IpFamily.named(family.text())),
                    "not configured on this cluster");
        }
    }

    private static void requireValid(String name, Field spec) {
        if (spec.hasErrors()) {
            throw ApiException.invalid("", "Service", name, spec.causes());
        }
    }
}
