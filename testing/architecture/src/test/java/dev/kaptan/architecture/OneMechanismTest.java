package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Keeps each basic thing in one class of the code that ships. */
class OneMechanismTest {

    @ParameterizedTest(name = "only {1} {0}")
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    knows the syntax of PEM; PemBlock;    -----BEGIN|"BEGIN [A-Z ]*(KEY|CERT)
                    creates TLS contexts;    TlsContexts; SSLContext\\.getInstance
                    compares fields;         ObjectFields; keySet\\(\\)\\.stream\\(\\)\\)[\\s.\\w()]*filter\\(\\w+ ->\\s*!Objects\\.equals
                    """)
    void oneClassDoesIt(String task, String owner, String sign) throws IOException {
        assertThat(classesWith(sign)).as("use %s, which %s", owner, task).containsExactly(owner);
    }

    @Test
    void onlyStreamsAndLastingProcessesAreStartedWithoutProgram() throws IOException {
        assertThat(classesWith("new ProcessBuilder"))
                .as("use Program, which has a timeout")
                .containsExactlyInAnyOrder(
                        "Program",
                        // on the user's terminal
                        "BrowserFlow",
                        "KubectlCommand",
                        "SystemdService",
                        // through a pipe, with data of any size
                        "BackupArchive",
                        "ImageArchiveImporter",
                        // in a sandbox, with all its descendants
                        "Namespaces",
                        "Sandbox",
                        // beside this process
                        "CacheTrainer",
                        "ClusterLauncher",
                        "ClusterNamespaces",
                        "ContainerdProcess",
                        "EmbeddedNode",
                        "EnclosedCommand",
                        "GuardedProcess",
                        "NodeAgentProcess",
                        "ServiceTraining",
                        "SupervisorMain");
    }

    @Test
    void oneFactoryBuildsTheProductsClientsAndOneThoseOfAUsersTests() throws IOException {
        assertThat(classesWith("new KubernetesClientBuilder"))
                .as("use KubernetesClientFactory; a test's client has the user's own transport")
                .containsExactlyInAnyOrder("KubernetesClientFactory", "ClientFactory");
    }

    @Test
    void aCommandReportsAMistakeAsOne() throws IOException {
        assertThat(
                        classesWith(
                                "(?s)package"
                                    + " dev\\.kaptan\\.(cli|standalone|observation|exploration|rehearsal)\\b.*new"
                                    + " IllegalArgumentException"))
                .as("use UserException; the other type is printed as a bug")
                .isEmpty();
    }

    @Test
    void whateverSleepsLeavesItsTimeoutToDeadline() throws IOException {
        assertThat(
                        classesWith(
                                "(?s)\\A(?=.*(Thread\\.sleep|parkNanos)).*(nanoTime\\(\\)"
                                        + " \\+|(instant|now)\\(\\)\\.plus|MAX_POLLS)"))
                .as("use Deadline; these two compute the time of their next turn")
                .containsExactlyInAnyOrder("InstanceSession", "ManifestReconciler");
    }

    private static List<String> classesWith(String sign) throws IOException {
        var pattern = Pattern.compile(sign);
        var found = new ArrayList<String>();
        for (var file : SourceTree.mainFiles()) {
            if (!SourceTree.ROOT.relativize(file).startsWith("testing")
                    && pattern.matcher(Files.readString(file)).find()) {
                found.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        return found;
    }
}
