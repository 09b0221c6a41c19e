package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.standalone.config.ServiceNetwork;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;

/** A bad value of the chart gets one message that names it, before anything is installed. */
@EnabledIf(
        value = "dev.kaptan.cli.it.ExternalTools#helmInstalled",
        disabledReason = "needs helm 3 or newer; tools/install-test-tools installs it")
class HelmValuesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    gateway.replica=3                                  | replica
                    state.replicas=2                                   | state.replicas
                    gateway.extraArgs={anonymous}                      | gateway.extraArgs
                    state.extraVolumeMounts[0].name=data               | mountPath
                    podCidr=10.300.0.0/16                              | podCidr
                    serviceCidr=10.96.1.0/16                           | serviceCidr 10.96.1.0/16 does not start at the first address
                    podCidr=10.0.0.0/8                                 | podCidr 10.0.0.0/8 overlaps serviceCidr
                    podCidr=10.96.128.0/20                             | podCidr 10.96.128.0/20 overlaps serviceCidr
                    podCidr=10.97.0.0/16                               | overlaps 10.97.0.0/16, the range beside
                    kubernetesVersion=1.99                             | kubernetesVersion
                    oidc.issuerUrl=http://login,oidc.clientId=a        | oidc.issuerUrl
                    oidc.issuerUrl=https://login                       | oidc.issuerUrl and oidc.clientId require each other
                    oidc.scopes={email}                                | oidc.scopes must include openid
                    audit.rules[0].level=All                           | audit.rules.0.level
                    audit.webhookSecretName=a                          | audit.webhookSecretName requires audit.rules
                    state.postgresql.url=postgres://a                  | state.postgresql.url
                    state.postgresql.url=jdbc:postgresql://a/b         | state.postgresql.secretName require each other
                    externalEtcd.endpoints={https://a:2379}            | externalEtcd.secretName require each other
                    externalEtcd.endpoints={http://a},state.postgresql.url=jdbc:postgresql://a/b | not both
                    join.address=example.org                           | join.address
                    join.address=192.0.2.1                             | join.address requires simulatedNodes.count=0
                    join.address=192.0.2.1,ipFamily=dual               | join.address requires ipFamily=ipv4
                    tlsRoute.host=a                                    | tlsRoute.parentRefs require each other
                    networkPolicy.enabled=true,serviceMonitor.enabled=true | networkPolicy.metricsClients
                    """)
    void aBadValueIsNamed(String values, String pattern) {
        var result = template("--set=" + values);

        assertThat(result.exitCode()).isNotZero();
        // Helm 3 separates the names in a path with dots, and Helm 4 with slashes.
        assertThat(result.errors()).containsPattern(pattern);
    }

    @ParameterizedTest
    @CsvSource({"10.96.0.0/16, 10.97.0.0/16, 10.96.0.10", "10.1.48.0/20, 10.1.32.0/20, 10.1.48.10"})
    void joinedNodesAndControllersAgreeOnTheAddressesOfServices(
            String services, String loadBalancers, String dns) {
        var rendered =
                template(
                                "--set=join.address=192.0.2.1,simulatedNodes.count=0,serviceCidr="
                                        + services)
                        .orThrow();

        assertThat(new ServiceNetwork(IpPrefix.parseIpv4(services)).ranges())
                .endsWith(loadBalancers);
        assertThat(rendered).contains("load-balancer-cidr=" + loadBalancers, "cluster-dns=" + dns);
    }

    @Test
    void aDualStackClusterHasARangeOfEachFamily() {
        assertThat(template("--set=ipFamily=dual").orThrow())
                .contains(
                        "gateway.service-cidr=10.96.0.0/16,fd00:10:96::/112",
                        "controller.cluster-cidr=10.244.0.0/16,fd00:10:244::/56");
    }

    @Test
    void withoutJoinNoServiceGetsTheKeyOfTheCa() {
        assertThat(template(HelmRelease.ALL_FEATURES).orThrow())
                .doesNotContain("--signer", "ca.key");
    }

    @Test
    void theChartTakesEveryServedReleaseAndANumberAsTag() {
        for (var version : KubernetesRelease.versions()) {
            assertThat(
                            template(
                                            "--set=image.tag=20270101,podCidr=10.98.0.0/16,kubernetesVersion="
                                                    + version)
                                    .orThrow())
                    .contains("kaptan:20270101", "kubernetes-version=" + version);
        }
    }

    private static ExternalCommand.Result template(String values) {
        return ExternalCommand.of(ExternalTools.helm(), "template", "helm/kaptan", values)
                .in(LaunchedCluster.ROOT)
                .run(Duration.ofMinutes(1));
    }
}
