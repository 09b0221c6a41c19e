package dev.kaptan.network.policy;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

class PolicyLimitsTest {

    private final List<String> rejections = new ArrayList<>();

    private ParsedNetworkPolicy egress(String rules) {
        var yaml =
                "{metadata: {namespace: a}, spec: {policyTypes: [Egress], egress: [%s]}}"
                        .formatted(rules);
        return ParsedNetworkPolicy.of(
                Serialization.unmarshal("---\n" + yaml, NetworkPolicy.class),
                IpFamily.IPV4,
                rejections::add);
    }

    /** Replaces each # with the element's index. */
    private static String repeat(int times, String element) {
        return IntStream.rangeClosed(1, times)
                .mapToObj(i -> element.replace("#", Integer.toString(i)))
                .collect(joining(", "));
    }

    @Test
    void aRuleOfAnySizeIsEightRulesAtMost() {
        var policy =
                egress(
                        "{to: [%s, %s], ports: [%s, %s, %s, %s]}"
                                .formatted(
                                        repeat(250, "{podSelector: {matchLabels: {a: v#}}}"),
                                        repeat(
                                                250,
                                                "{ipBlock: {cidr: 10.#.0.0/16, except:"
                                                        + " [10.#.1.0/24]}}"),
                                        repeat(250, "{port: #0}"),
                                        repeat(250, "{port: #0, protocol: UDP}"),
                                        repeat(250, "{port: #0, protocol: SCTP}"),
                                        repeat(250, "{port: p#}")));

        assertThat(rejections).isEmpty();
        assertThat(policy.allowed().get(TrafficDirection.EGRESS))
                .singleElement()
                .satisfies(rule -> assertThat(rule.matches(TrafficDirection.EGRESS)).hasSize(8));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    %s | {ports: [{port: #}]} | 256
                    %s | {to: [{podSelector: {matchLabels: {a: v#}}}]} | 64
                    %s | {ports: [{port: p#}]} | 64
                    {ports: [%s]} | {port: #} | 10000
                    {to: [%s]} | {podSelector: {}} | 10000
                    {to: [{podSelector: {matchLabels: {%s}}}]} | k#: v | 10000
                    """)
    void aPolicyAboveALimitIsolatesItsPodsAndAllowsNothing(
            String frame, String element, int limit) {
        assertThat(
                        egress(frame.formatted(repeat(limit, element)))
                                .allowed()
                                .get(TrafficDirection.EGRESS))
                .isNotEmpty();
        assertThat(rejections).isEmpty();

        var policy = egress(frame.formatted(repeat(limit + 1, element)));

        assertThat(policy.allowed()).isEqualTo(Map.of(TrafficDirection.EGRESS, List.of()));
        assertThat(rejections).singleElement().asString().endsWith("the limit is " + limit);
    }

    @Test
    void aRuleWithOnlyIpv6PeersAllowsNothing() {
        var policy = egress("{to: [{ipBlock: {cidr: '::/0'}}]}");

        assertThat(
                        policy.allowed()
                                .get(TrafficDirection.EGRESS)
                                .getFirst()
                                .matches(TrafficDirection.EGRESS))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "podSelector: {matchExpressions: [{key: a, operator: Near}]}",
                "ingress: [null]",
                "ingress: [{from: [{ipBlock: {}}]}]"
            })
    void aDamagedPolicyIsolatesOnlyItsOwnNamespace(String spec) {
        var planner = new PolicyPlanner(List.of(), "10.0.0.1");
        planner.updatePod(
                new ObjectKey("a", "p"), new PolicyPod("a", Map.of(), "10.0.0.2", true, List.of()));
        planner.updatePod(
                new ObjectKey("b", "p"), new PolicyPod("b", Map.of(), "10.0.0.3", true, List.of()));
        var policy =
                Serialization.unmarshal(
                        "metadata: {namespace: a}\nspec: {%s}".formatted(spec),
                        NetworkPolicy.class);

        planner.updatePolicy(
                new ObjectKey("a", "damaged"),
                ParsedNetworkPolicy.of(policy, IpFamily.IPV4, rejections::add));

        assertThat(planner.admitsProxy("10.0.0.2", 80, "")).isFalse();
        assertThat(planner.admitsProxy("10.0.0.3", 80, "")).isTrue();
        assertThat(rejections).hasSize(1);
    }
}
