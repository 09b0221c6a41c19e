package dev.kaptan.architecture;

import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.http.CleanShutdownConnector;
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
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;


import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;

import java.util.List;
import java.util.concurrent.Executors;

class DependencyRulesTest {

    private static final String[] SPEAKING_TO_DRIVERS = {
        "dev.kaptan.agent.plugin..",
        "dev.kaptan.agent.csi..",
        "dev.kaptan.agent.device..",
        "dev.kaptan.csi..",
        "dev.kaptan.dra.."
    };

    private static final String[] SPEAKING_ETCD = {
        "dev.kaptan.state..",
        "dev.kaptan.gateway.etcd..",
        "dev.kaptan.etcd..",
        "dev.kaptan.robustness..",
        "dev.kaptan.cli.members..",
        "dev.kaptan.benchmarks.."
    };

    private static final String[] LOADED_BY_TESTS = {
        "dev.kaptan.api.model..",
        "dev.kaptan.cel..",
        "dev.kaptan.api.engine..",
        "dev.kaptan.service..",
        "dev.kaptan.client..",
        "dev.kaptan.scheduler..",
        "dev.kaptan.controller..",
        "dev.kaptan.junit.."
    };

    private static final List<String> SERVICES =
            List.of("state", "gateway", "scheduler", "controller", "agent");

    private static JavaClasses kaptan;

    @BeforeAll
    static void readClasses() {
        kaptan =
                new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .importPackages("dev.kaptan");
    }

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
                .because("services meet on the wire, so that each can be swapped for its upstream")
                .check(kaptan);
    }

    @Test
    void modelEngineAndRuntimeKnowNoSpring() {
        noClasses()
                .that(
                        resideInAnyPackage(
                                "dev.kaptan.api.model..",
                                "dev.kaptan.api.engine..",
                                "dev.kaptan.cel..",
                                "dev.kaptan.runtime.."))
                .should()
                .dependOnClassesThat(resideInAPackage("org.springframework.."))
                .because("they must start inside somebody's test in a fraction of a second")
                .check(kaptan);
    }

    @Test
    void librariesOfTestsTakeThreadsThatMayWaitOnJava21() {
        noClasses()
                .that(resideInAnyPackage(LOADED_BY_TESTS))
                .and(not(equivalentTo(BlockingIoThreads.class)))
                .should()
                .accessTargetWhere(describe("makes virtual threads", this::makesVirtualThreads))
                .because(
                        "there a virtual thread that waits within synchronized takes a processor;"
                                + " WaitingThreads has others")
                .check(kaptan);
    }

    private boolean makesVirtualThreads(JavaAccess<?> access) {
        var owner = access.getTargetOwner();
        return (owner.isEquivalentTo(Thread.class) || owner.isEquivalentTo(Executors.class))
                && access.getTarget().getName().contains("Virtual");
    }

    @Test
    void theModelStandsAlone() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.api.model.."))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("dev.kaptan..")
                                .and(not(resideInAPackage("dev.kaptan.api.model.."))))
                .because("kinds are data that everybody may read")
                .check(kaptan);
    }

    @Test
    void onlyTheStateServiceAndTheGatewaysStoreAdapterSpeakEtcd() {
        noClasses()
                .that(not(resideInAnyPackage(SPEAKING_ETCD)))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.etcd.."))
                .because("the store's protocol is nobody else's business")
                .check(kaptan);
    }

    @Test
    void whoeverSpeaksGrpcIsKnown() {
        noClasses()
                .that(not(resideInAnyPackage(SPEAKING_ETCD)))
                .and(not(resideInAnyPackage("dev.kaptan.runtime.cri..", "dev.kaptan.cri..")))
                .and(not(resideInAnyPackage("dev.kaptan.gateway.kms..", "dev.kaptan.kms..")))
                .and(not(resideInAPackage("dev.kaptan.agent.handler..")))
                .and(not(resideInAnyPackage(SPEAKING_TO_DRIVERS)))
                .should()
                .dependOnClassesThat(resideInAPackage("io.grpc.."))
                .because(
                        "the store, engines, drivers and KMS plug-ins are behind ports; gRPC"
                                + " probes are not")
                .check(kaptan);
    }

    @Test
    void onlyTheRuntimesCriAdapterSpeaksCri() {
        noClasses()
                .that(not(resideInAnyPackage("dev.kaptan.runtime.cri..", "dev.kaptan.cri..")))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.cri.."))
                .because("the node agent knows its port alone")
                .check(kaptan);
    }

    @Test
    void threePackagesOfTheNodeAgentSpeakToDrivers() {
        noClasses()
                .that(not(resideInAnyPackage(SPEAKING_TO_DRIVERS)))
                .should()
                .dependOnClassesThat(resideInAnyPackage("dev.kaptan.csi..", "dev.kaptan.dra.."))
                .because("volumes and devices of drivers are like any others")
                .check(kaptan);
    }

    @Test
    void theEtcdApiIsMessagesAndStubsAlone() {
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
    void theProofKnowsNothingOfWhatItProves() {
        noClasses()
                .that(resideInAPackage("dev.kaptan.robustness.."))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.kaptan.state.."))
                .because("a real etcd must be able to take its place")
                .check(kaptan);
    }

    @Test
    void onlyTheCompilerOfExpressionsKnowsCelJava() {
        noClasses()
                .that(not(resideInAPackage("dev.kaptan.cel.program..")))
                .should()
                .dependOnClassesThat(resideInAPackage("dev.cel.."))
                .because("nothing of it may be loaded before an expression is compiled")
                .check(kaptan);
    }

    @Test
    void theStateServiceKnowsNeitherItsPlugInsNorItsTools() {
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
    void noServerForgetsItsClients() {
        noClasses()
                .that(not(equivalentTo(CleanShutdownConnector.class)))
                .should()
                .callConstructorWhere(
                        describe(
                                "makes Jetty's own connector",
                                call ->
                                        call.getTargetOwner()
                                                .isEquivalentTo(ServerConnector.class)))
                .because("clients that come while Jetty's connector stops would wait for ever")
                .check(kaptan);
    }

    @Test
    void packagesFormNoCycles() {
        slices().matching("dev.kaptan.(**)")
                .should()
                .beFreeOfCycles()
                .because("a package is a feature with one way in")
                .check(kaptan);
    }

    @Test
    void configurationIsRecords() {
        classes()
                .that()
                .areAnnotatedWith(ConfigurationProperties.class)
                .should()
                .beRecords()
                .because("a bad value stops the start and cannot appear later")
                .check(kaptan);
    }
}
