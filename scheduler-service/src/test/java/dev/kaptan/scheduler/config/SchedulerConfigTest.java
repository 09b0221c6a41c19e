package dev.kaptan.scheduler.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

class SchedulerConfigTest {
    private static final String HEAD =
            "{apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration, %s}";

    private static SchedulerConfig parse(String fields) {
        return SchedulerConfig.parse(HEAD.formatted(fields), Set.of());
    }

    @Test
    void anEmptyFileYieldsTheDefaults() {
        assertThat(parse("leaderElection: {leaderElect: false}, clientConnection: {kubeconfig: x}"))
                .isEqualTo(SchedulerConfig.of("default-scheduler", 0));
    }

    /** The multiple-profiles example from the Kubernetes documentation. */
    @Test
    void readsAProfileWithoutScoring() {
        var config =
                parse(
                        """
                        profiles: [{schedulerName: default-scheduler}, {schedulerName:
                        no-scoring-scheduler, plugins: {preScore: {disabled: [{name: '*'}]}, score:
                        {disabled: [{name: '*'}]}}}]
                        """);
        assertThat(config.profiles())
                .extracting(SchedulerConfig.Profile::schedulerName)
                .containsExactly("default-scheduler", "no-scoring-scheduler");
        assertThat(config.profiles().getFirst().plugins()).isEqualTo(ProfilePlugins.DEFAULT);
        assertThat(config.profiles().getLast().plugins().scores()).isEmpty();
        assertThat(config.profiles().getLast().plugins().filters())
                .isEqualTo(ProfilePlugins.DEFAULT.filters());
    }

    @Test
    void weightsAndDisablesPlugins() {
        var plugins =
                parse(
                                """
                                profiles: [{plugins: {score: {enabled: [{name: ImageLocality,
                                weight: 7}], disabled: [{name: NodeAffinity}]}, multiPoint:
                                {enabled: [{name: TaintToleration}], disabled: [{name:
                                InterPodAffinity}]}, postFilter: {disabled: [{name:
                                DefaultPreemption}]}}}]
                                """)
                        .profiles()
                        .getFirst()
                        .plugins();
        assertThat(plugins.scores())
                .isEqualTo(
                        Map.of(
                                "ImageLocality", 7,
                                "TaintToleration", 1,
                                "NodeResourcesFit", 1,
                                "NodeResourcesBalancedAllocation", 1,
                                "PodTopologySpread", 2));
        assertThat(plugins.filters()).contains("NodeAffinity").doesNotContain("InterPodAffinity");
        assertThat(plugins.preemption()).isFalse();
    }

    @Test
    void readsExtenders() {
        var extender =
                parse(
                                """
                                extenders: [{urlPrefix: 'http://127.0.0.1:9/x/', filterVerb: filter,
                                prioritizeVerb: prioritize, weight: 2, httpTimeout: 300ms,
                                preemptVerb: preempt,
                                nodeCacheCapable: true, ignorable: true, managedResources: [{name:
                                example.com/lamp, ignoredByScheduler: true}]}]
                                """)
                        .extenders()
                        .getFirst();
        assertThat(extender.urlPrefix()).isEqualTo("http://127.0.0.1:9/x");
        assertThat(extender.preemptVerb()).isEqualTo("preempt");
        assertThat(extender.timeout()).isEqualTo(Duration.ofMillis(300));
        assertThat(extender.managedResources()).containsExactly("example.com/lamp");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "profile: []|unknown field \"profile\"",
                "profiles: [{schedulerNam: x}]|unknown field \"profiles[0].schedulerNam\"",
                "percentageOfNodesToScore: 101|percentageOfNodesToScore: Invalid value: 101: not in"
                        + " valid range [0-100]",
                "percentageOfNodesToScore: many|percentageOfNodesToScore: Invalid value: \"many\":"
                        + " must be a number",
                "podInitialBackoffSeconds: 20|podMaxBackoffSeconds: Invalid value: 10: must be"
                        + " greater than or equal to PodInitialBackoffSeconds",
                "profiles: [{schedulerName: a}, {}]|profiles[1].schedulerName: Required value",
                "profiles: [{schedulerName: a}, {schedulerName: a}]|profiles[1].schedulerName:"
                        + " Duplicate value: \"profiles[0].schedulerName\"",
                "profiles: [{plugins: {filter: {enabled: [{name: Own}]}}}]"
                        + "|plugin \"Own\" does not exist",
                "profiles: [{pluginConfig: [{name: NodeResourcesFit, args: {scoringStrategy: {type:"
                        + " Most}}}]}]|scoringStrategy.type: Unsupported value: \"Most\"",
                "profiles: [{pluginConfig: [{name: PodTopologySpread, args: {defaultConstraints:"
                        + " [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable:"
                        + " ScheduleAnyway}]}}]}]|defaultingType: Invalid value: \"System\": when"
                        + " .defaultConstraints are not empty",
                "extenders: [{urlPrefix: 'http://x', prioritizeVerb: p}]|extenders[0].weight:"
                        + " Invalid value: 0: must have a positive weight applied to it",
                "extenders: [{urlPrefix: 'http://x', bindVerb: b}, {urlPrefix: 'http://y',"
                        + " bindVerb: b}]|only one extender can implement bind",
                "extenders: [{urlPrefix: 'file:///x'}]|extenders[0].urlPrefix: Invalid value",
            })
    void rejectsInvalidSettings(String fields, String problem) {
        assertThatThrownBy(() -> parse(fields))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(problem);
    }

    @Test
    void reportsAllErrorsTogether() {
        assertThatThrownBy(() -> parse("podInitialBackoffSeconds: 0, percentageOfNodesToScore: -1"))
                .hasMessage(
                        "[percentageOfNodesToScore: Invalid value: -1: not in valid range [0-100],"
                                + " podInitialBackoffSeconds: Invalid value: 0: must be greater"
                                + " than 0]");
    }

    @Test
    void rejectsOtherKindsAndVersions() {
        assertThatThrownBy(() ->
                        SchedulerConfig.parse(
                                "{apiVersion: kubescheduler.config.k8s.io/v1beta3, kind:"
                                        + " KubeSchedulerConfiguration}",
                                Set.of()))
                .hasMessageStartingWith(
                        "no kind \"KubeSchedulerConfiguration\" is registered for version"
                                + " \"kubescheduler.config.k8s.io/v1beta3\"");
        assertThatThrownBy(() -> SchedulerConfig.parse("- a", Set.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
