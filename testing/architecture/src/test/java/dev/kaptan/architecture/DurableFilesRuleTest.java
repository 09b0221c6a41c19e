package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Requires every file that must survive a power failure to go through DurableFiles (ADR 78). */
class DurableFilesRuleTest {

    private static final Pattern WRITES =
            Pattern.compile(
                    String.join(
                            "|",
                            "java.nio.file.Files.(write|writeString|newOutputStream|newBufferedWriter|move)\\(.*",
                            "java.nio.file.Files.copy\\([^,]*, java.nio.file.Path.*",
                            "java.nio.channels.(File|SeekableByte)Channel.(write|transferFrom|transferTo)\\(.*",
                            "java.io.(FileOutputStream|FileWriter|RandomAccessFile).<init>\\(.*",
                            "java.io.Print(Writer|Stream).<init>\\((java.io.File|java.lang.String).*",
                            "java.io.File.renameTo\\(.*",
                            ".*\\.writeValue\\((java.io.File|java.nio.file.Path),.*"));

    /** The store has its own checksummed formats and crash tests. The others are not shipped. */
    private static final Pattern OUT_OF_SCOPE =
            Pattern.compile("dev.kaptan.(build|state|robustness|api.model.generator|testing)\\..*");

    private static final String KERNEL = "writes to /proc, /sys or a cgroup";
    private static final String LOG = "writes or rotates a log";
    private static final String SCRATCH = "writes a temporary file";
    private static final String RUNTIME = "describes running processes, which a power failure ends";
    private static final String REWRITTEN = "the file is written again before its next use";
    private static final String STAGED = "fills a directory that is synced before it is renamed";

    private static final Map<String, String> EXEMPT =
            Map.ofEntries(
                    entry("DurableFiles", "is the writer"),
                    entry("CgroupfsTree", KERNEL),
                    entry("DirectPrivilegedHostAccess", KERNEL),
                    entry("BridgeDevice", KERNEL),
                    entry("HostIpv6", KERNEL),
                    entry("LinuxPlatform", KERNEL),
                    entry("SubordinateIds", KERNEL),
                    entry("OomScores", KERNEL),
                    entry("AuditLogBackend", LOG),
                    entry("ContainerdLogRotator", LOG),
                    entry("EnvtestApiServer", LOG),
                    entry("LogRotator", LOG),
                    entry("ClusterDiagnostics", LOG),
                    entry("ClusterDump", LOG),
                    entry("GradleConsole", "writes to standard error"),
                    entry("TarArchives", LOG),
                    entry("CommandErrors", SCRATCH),
                    entry("ContainerCluster", SCRATCH),
                    entry("ImageLoader", SCRATCH),
                    entry("StandardInputCopy", SCRATCH),
                    entry("NodeMounts", "creates an empty mount point at each use"),
                    entry("DeepDirectories", SCRATCH),
                    entry("ReplacedState", SCRATCH),
                    entry("SpooledArchive", SCRATCH),
                    entry("Overlay2Image", SCRATCH),
                    entry("PartialImageExporter", SCRATCH),
                    entry("SnapshotExporter", SCRATCH),
                    entry("SnapshotFile", "opens its RandomAccessFile only for reading"),
                    entry("HelperContainerHostAccess", SCRATCH),
                    entry("RemoteCluster", SCRATCH),
                    entry("RuntimeClassLoader", SCRATCH),
                    entry("OfficialClientRedirect", SCRATCH),
                    entry("PodEnvironment", SCRATCH),
                    entry("ProcessTestbed", SCRATCH),
                    entry("Sandbox", SCRATCH),
                    entry("Tools", SCRATCH),
                    entry("ChartArchive", SCRATCH),
                    entry("Kustomizations", SCRATCH),
                    entry("KustomizationEdit", SCRATCH),
                    entry("SeccompProfileFiles", SCRATCH),
                    entry("ManifestsOptionHandler", RUNTIME),
                    entry("PauseMarker", RUNTIME),
                    entry("NodeStopMarker", RUNTIME),
                    entry("ShutdownSpecs", RUNTIME),
                    entry("StoreEndpointsFile", RUNTIME),
                    entry("Supervisor", RUNTIME),
                    entry("SupervisorMain", RUNTIME),
                    entry("Rootless", RUNTIME),
                    entry("AtomicWriter", "projected volumes are compared with their sources"),
                    entry("EmptyDirVolumePlugin", "a lost marker repeats the volume's set-up"),
                    entry("LocalImageImporter", "a lost record repeats the import"),
                    entry("KubeletManagedFileWriter", REWRITTEN),
                    entry("NodeImageBuilder", REWRITTEN),
                    entry("NodeWrappers", REWRITTEN),
                    entry("RegistryHostsWriter", REWRITTEN),
                    entry("DetachedTree", SCRATCH),
                    entry("LayerUnpacker", STAGED),
                    entry("ReleaseArchiveFetcher", STAGED));

    @Test
    void onlyExemptClassesWriteFilesThemselves() {
        Set<String> writers =
                MainClasses.ALL.stream()
                        .filter(type -> !OUT_OF_SCOPE.matcher(type.getName()).matches())
                        .filter(DurableFilesRuleTest::writesFiles)
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .collect(Collectors.toCollection(TreeSet::new));

        assertThat(writers)
                .as("use DurableFiles, or add an exemption with its reason")
                .containsExactlyInAnyOrderElementsOf(EXEMPT.keySet());
    }

    private static boolean writesFiles(JavaClass type) {
        return type.getAccessesFromSelf().stream()
                .map(JavaAccess::getTarget)
                .anyMatch(target -> WRITES.matcher(target.getFullName()).matches());
    }
}
