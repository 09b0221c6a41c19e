package dev.kaptan.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;

import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.http.CloseAllOnStopConnector;
import dev.kaptan.service.http.UnboundConnector;

import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.util.List;
import java.util.concurrent.Executors;

class DependencyRulesTest {

    private static final String[] DRIVER_CLIENT_PACKAGES = {
        "dev.kaptan.agent.plugin..",
        "dev.kaptan.agent.csi..",
        "dev.kaptan.agent.device..",
        "dev.kaptan.agent.deviceplugin..",
        "dev.kaptan.deviceplugin..",
        "dev.kaptan.csi..",
        "dev.kaptan.dra.."
    };

    private static final String[] ETCD_API_PACKAGES = {
        "dev.kaptan.state..",
        "dev.kaptan.gateway.etcd..",
        "dev.kaptan.gateway.store..",
        "dev.kaptan.etcd..",
        "dev.kaptan.robustness..",
        "dev.kaptan.standalone.store.members..",
        "dev.kaptan.benchmarks.."
    };

    private static final String[] LOADED_BY_TESTS = {
        "dev.kaptan.api.model..",
        "dev.kaptan.cel..",
        "dev.kaptan.api.engine..",
        "dev.kaptan.api.http..",
        "dev.kaptan.helpers..",
        "dev.kaptan.service..",
        "dev.kaptan.client..",
        "dev.kaptan.routing..",
        "dev.kaptan.scheduler..",
        "dev.kaptan.controller..",
        "dev.kaptan.agent.simulated..",
        "dev.kaptan.agent.worker..",
        "dev.kaptan.cluster..",
        "dev.kaptan.observation..",
        "dev.kaptan.exploration..",
        "dev.kaptan.rehearsal..",
        "dev.kaptan.testcluster..",
        "dev.kaptan.junit.."
    };

    private static final List<String> SERVICES =
            List.of("state", "gateway", "scheduler", "controller", "agent");

    private final JavaClasses kaptan = MainClasses.ALL;

    @ParameterizedTest
    @ValueSource(strings = {"state", "gateway", "scheduler", "controller", "agent"})
    void noServiceDependsOnAnother(String service) {
        var others =
                SERVICES.stream()
                        .filter(other -> !other.equals(service))
                        .map(other -> "dev.kaptan." + other + "..")
                        .toArray(String[]::new);
        noClasses()
                .that(resideInAPackage("dev.kaptan." + service + ".."))
                .should()
                .dependOnClassesThat(resideInAnyPackage(others))
                .because("services use public protocols, so each can be replaced by its upstream")
                .check(kaptan);
    }

    @Test
    void modelEngineAndRuntimeDoNotDependOnSpring() {
        noClasses()
                .that(
                        resideInAnyPackage(
                                "dev.kaptan.api.model..",
                                "dev.kaptan.api.engine..",
                                "dev.kaptan.api.http..",
                                "dev.kaptan.cel..",
                                "dev.kaptan.runtime.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.springframework.."))
                .because("they must start inside a user's test in a fraction of a second")
                .check(kaptan);
    }

    @Test
    void judgesArePure() {
        noClasses()
                .that(
                        resideInAnyPackage(
                                "dev.kaptan.exploration.judge..",
                                "dev.kaptan.exploration.property..",
                                "dev.kaptan.rehearsal.judge..",
                                "dev.kaptan.observation.settling..",
                                "dev.kaptan.observation.state.."))
                .should()
                .accessTargetWhere(
                        describe(
                                "does I/O, waits or reads a clock",
                                (JavaAccess<?> access) ->
                                        access.getTargetOwner()
                                                        .getName()
                                                        .matches(
                                                                "java\\.lang\\.(System|Thread|Process.*)|java\\.(io|nio\\.file|net|util\\.concurrent)\\..*|java\\.time\\.(Clock|InstantSource)|dev\\.kaptan\\.observation\\.(cluster|gateway)\\..*")
                                                || access.getName().equals("now")))
                .because("seeded histories must be able to test them")
                .check(kaptan);
    }

    @Test
    void theEngineKnowsNoHttpServer() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.api.engine.."))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(
                                "org.eclipse.jetty..",
                                "jakarta.servlet..",
                                "com.sun.net.httpserver.."))
                .because("every transport passes the same handler chain")
                .check(kaptan);
    }

    @Test
    void testLibrariesDoNotCreateVirtualThreadsDirectly() {
        noClasses()
                .that(resideInAnyPackage(LOADED_BY_TESTS))
                .and(not(equivalentTo(BlockingIoThreads.class)))
                .should()
                .accessTargetWhere(describe("creates virtual threads", this::createsVirtualThreads))
                .because(
                        "on Java 21 a virtual thread that blocks in synchronized pins its carrier;"
                                + " use BlockingIoThreads")
                .check(kaptan);
    }

    private boolean createsVirtualThreads(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return (owner.isEquivalentTo(Thread.class) || owner.isEquivalentTo(Executors.class))
                && access.getTarget().getName().contains("Virtual");
    }

    @Test
    void theJunitBridgeHasOnlyJdkTypes() {
        classes()
                .that()
                .resideInAnyPackage("dev.kaptan.junit.internal..", "dev.kaptan.fault..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "dev.kaptan.junit.internal..",
                        "dev.kaptan.fault..",
                        "java..",
                        "org.jspecify..")
                .because("the cluster's class loader sees nothing else of a test's class path")
                .check(kaptan);
    }

    @Test
    void theTestClusterDoesNotDependOnThePublicJunitApi() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.testcluster.."))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("dev.kaptan.junit", "org.springframework.."))
                .because("its class loader has neither")
                .check(kaptan);
    }

    @Test
    void theClusterBuilderNeedsNeitherSpringNorItsPresets() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.cluster.."))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(
                                "org.springframework..",
                                "dev.kaptan.standalone..",
                                "dev.kaptan.testcluster..",
                                "dev.kaptan.spring.."))
                .because("tests and applications embed it without them")
                .check(kaptan);
    }

    @Test
    void theCliDoesNotDependOnJunit() {
        noClasses()
                .that(
                        resideInAnyPackage(
                                "dev.kaptan.cli..",
                                "dev.kaptan.standalone..",
                                "dev.kaptan.observation..",
                                "dev.kaptan.exploration..",
                                "dev.kaptan.rehearsal.."))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("dev.kaptan.junit..", "dev.kaptan.testcluster.."))
                .because("both are presets of the cluster builder")
                .check(kaptan);
    }

    @Test
    void theHelpersDependOnlyOnTheJdk() {
        classes()
                .that()
                .resideInAPackage("dev.kaptan.helpers..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("dev.kaptan.helpers..", "java..", "org.jspecify..")
                .because("every service and kaptan-junit load them")
                .check(kaptan);
    }

    @Test
    void theModelDependsOnlyOnTheHelpers() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.api.model.."))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("dev.kaptan..")
                                .and(
                                        not(
                                                resideInAnyPackage(
                                                        "dev.kaptan.api.model..",
                                                        "dev.kaptan.helpers.."))))
                .because("every module may depend on the model")
                .check(kaptan);
    }

    @Test
    void onlyTheStateServiceAndTheStoreAdapterUseTheEtcdApi() {
        noClasses()
                .that(not(resideInAnyPackage(ETCD_API_PACKAGES)))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.etcd.."))
                .because("other modules reach the store through a port")
                .check(kaptan);
    }

    @Test
    void onlyListedPackagesUseGrpc() {
        noClasses()
                .that(not(resideInAnyPackage(ETCD_API_PACKAGES)))
                .and(not(resideInAnyPackage("dev.kaptan.runtime.cri..", "dev.kaptan.cri..")))
                .and(not(resideInAnyPackage("dev.kaptan.gateway.kms..", "dev.kaptan.kms..")))
                .and(not(resideInAPackage("dev.kaptan.agent.handler..")))
                .and(not(resideInAnyPackage(DRIVER_CLIENT_PACKAGES)))
                .should()
                .dependOnClassesThat(resideInAPackage("io.grpc.."))
                .because(
                        "the store, engines, drivers and KMS plug-ins are behind ports; gRPC"
                                + " probes are not")
                .check(kaptan);
    }

    @Test
    void onlyTheRuntimesCriAdapterUsesCri() {
        noClasses()
                .that(not(resideInAnyPackage("dev.kaptan.runtime.cri..", "dev.kaptan.cri..")))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.cri.."))
                .because("the node agent depends only on the ContainerRuntime port")
                .check(kaptan);
    }

    @Test
    void onlyListedNodeAgentPackagesCallDrivers() {
        noClasses()
                .that(not(resideInAnyPackage(DRIVER_CLIENT_PACKAGES)))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(
                                "dev.kaptan.csi..",
                                "dev.kaptan.dra..",
                                "dev.kaptan.deviceplugin.."))
                .because("other packages treat driver volumes and devices like any others")
                .check(kaptan);
    }

    @Test
    void theEtcdApiContainsOnlyMessagesAndStubs() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.etcd.."))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("dev.kaptan..")
                                .and(not(resideInAPackage("dev.kaptan.etcd.."))))
                .because("both sides of the wire share it")
                .check(kaptan);
    }

    @Test
    void robustnessTestsDoNotDependOnTheStateService() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.robustness.."))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.state.."))
                .because("a real etcd must be able to take its place")
                .check(kaptan);
    }

    @Test
    void onlyTheExpressionCompilerDependsOnCelJava() {
        noClasses()
                .that(not(resideInAPackage("dev.kaptan.cel.program..")))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.cel.."))
                .because("nothing of it may be loaded before an expression is compiled")
                .check(kaptan);
    }

    @Test
    void theStateServiceDoesNotDependOnItsPluginsOrTools() {
        var outside =
                new String[] {
                    "dev.kaptan.state.postgres..",
                    "dev.kaptan.state.client..",
                    "dev.kaptan.state.restore.."
                };
        noClasses()
                .that(resideInAPackage("dev.kaptan.state..").and(not(resideInAnyPackage(outside))))
                .should()
                .dependOnClassesThat(resideInAnyPackage(outside))
                .because("the store runs without them")
                .check(kaptan);
    }

    @Test
    void noServerUsesJettysConnectorDirectly() {
        noClasses()
                .that(not(equivalentTo(CloseAllOnStopConnector.class)))
                .and(not(equivalentTo(UnboundConnector.class))) // accepts no connection itself
                .should()
                .callConstructorWhere(
                        describe(
                                "creates Jetty's own connector",
                                call ->
                                        call.getTargetOwner()
                                                .isEquivalentTo(ServerConnector.class)))
                .because("clients that connect while Jetty's connector stops would hang")
                .check(kaptan);
    }

    @Test
    void onlyThePlatformPortKnowsItsImplementations() {
        noClasses()
                .that(not(resideInAPackage("dev.kaptan.standalone.platform")))
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(LinuxPlatform|BsdPlatform|PosixPlatform|SystemdService)")
                .because("commands must work on every supported system")
                .check(kaptan);
    }

    @Test
    void packagesFormNoCycles() {
        slices().matching("dev.kaptan.(**)")
                .should()
                .beFreeOfCycles()
                .because("each package is one feature with one entry point")
                .check(kaptan);
    }

    @Test
    void theEnginesTopPackagesFormNoCycles() {
        slices().matching("dev.kaptan.api.engine.(*)..")
                .should()
                .beFreeOfCycles()
                .because("the engine is read from storage upwards, one layer at a time")
                .check(kaptan);
    }

    @Test
    void configurationPropertiesAreRecords() {
        classes()
                .that()
                .areAnnotatedWith(ConfigurationProperties.class)
                .should()
                .beRecords()
                .because("invalid values fail at startup and cannot appear later")
                .check(kaptan);
    }
}
