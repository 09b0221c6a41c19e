package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CheckFinding.Result;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Who may read and change what lies in the data directory. */
final class FileChecks {

    private static final Set<PosixFilePermission> OF_OTHERS =
            EnumSet.of(
                    PosixFilePermission.GROUP_READ,
                    PosixFilePermission.GROUP_WRITE,
                    PosixFilePermission.GROUP_EXECUTE,
                    PosixFilePermission.OTHERS_READ,
                    PosixFilePermission.OTHERS_WRITE,
                    PosixFilePermission.OTHERS_EXECUTE);
    private static final Set<PosixFilePermission> CHANGES =
            EnumSet.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private static final Pattern STORE = Pattern.compile("state(-\\d)?");
    private static final Pattern OF_NODES = Pattern.compile("(kubelet-.+|network)\\.conf");
    private static final Pattern CERTIFICATE = Pattern.compile(".+\\.crt");
    private static final Pattern KEY = Pattern.compile(".+\\.key|encryption\\.yaml");

    /** Starts renew certificates that end within 30 days. */
    private static final Duration RENEWAL = Duration.ofDays(29);

    private static final String CLOSE_FILE = "chmod 600 %s";

    private FileChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "1.1.11",
                        "the store's files are closed to other users",
                        Result.FAIL,
                        "chmod 700 %s",
                        FileChecks::openStores),
                new SecurityCheck(
                        "1.1.12",
                        "the store's files belong to the user of the cluster",
                        Result.FAIL,
                        "chown %s to the owner of the data directory",
                        evidence -> foreign(evidence, evidence.directory(), STORE)),
                new SecurityCheck(
                        "1.1.13",
                        "only its owner reads the administrator's kubeconfig",
                        Result.FAIL,
                        CLOSE_FILE,
                        evidence -> open(evidence.directory(), Pattern.compile("kubeconfig"))),
                new SecurityCheck(
                        "1.1.15",
                        "only its owner reads the scheduler's kubeconfig",
                        Result.FAIL,
                        CLOSE_FILE,
                        evidence -> open(evidence.directory(), Pattern.compile("scheduler.conf"))),
                new SecurityCheck(
                        "1.1.17",
                        "only its owner reads the controllers' kubeconfig",
                        Result.FAIL,
                        CLOSE_FILE,
                        evidence ->
                                open(
                                        evidence.directory(),
                                        Pattern.compile("controller-manager.conf"))),
                new SecurityCheck(
                        "1.1.19",
                        "keys and certificates belong to the user of the cluster",
                        Result.FAIL,
                        "chown %s to the owner of the data directory",
                        evidence -> foreign(evidence, pki(evidence), Pattern.compile(".+"))),
                new SecurityCheck(
                        "1.1.20",
                        "no other user changes certificates",
                        Result.FAIL,
                        "chmod 644 %s",
                        evidence ->
                                matching(pki(evidence), CERTIFICATE, file -> has(file, CHANGES))),
                new SecurityCheck(
                        "1.1.21",
                        "only their owner reads private keys",
                        Result.FAIL,
                        CLOSE_FILE,
                        evidence -> open(pki(evidence), KEY)),
                new SecurityCheck(
                        "2.7",
                        "the store has a certificate authority of its own",
                        Result.FAIL,
                        "whoever has a certificate of the cluster may write into the store: replace"
                                + " %s",
                        FileChecks::sharedAuthority),
                new SecurityCheck(
                        "4.2.10",
                        "certificates hold for another month",
                        Result.WARN,
                        "run ./kaptan down and ./kaptan up, which renew %s",
                        evidence ->
                                matching(
                                        pki(evidence),
                                        CERTIFICATE,
                                        file -> endsBefore(file, evidence.now().plus(RENEWAL)))),
                new SecurityCheck(
                        "4.1.5",
                        "only their owner reads the kubeconfigs of nodes",
                        Result.FAIL,
                        CLOSE_FILE,
                        evidence -> open(evidence.directory(), OF_NODES)));
    }

    private static Path pki(CheckInput evidence) {
        return evidence.directory().resolve("pki");
    }

    /** A closed directory around them keeps others out as well. */
    private static List<String> openStores(CheckInput evidence) {
        return has(evidence.directory(), OF_OTHERS)
                ? matching(evidence.directory(), STORE, file -> has(file, OF_OTHERS))
                : List.of();
    }

    private static List<String> sharedAuthority(CheckInput evidence) {
        Path own = pki(evidence).resolve("etcd/ca.crt");
        try {
            return Files.exists(own) && Files.mismatch(own, pki(evidence).resolve("ca.crt")) < 0
                    ? List.of(own.toString())
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean endsBefore(Path file, Instant time) {
        try (var text = Files.newInputStream(file)) {
            var certificate =
                    (X509Certificate)
                            CertificateFactory.getInstance("X.509").generateCertificate(text);
            return certificate.getNotAfter().toInstant().isBefore(time);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (CertificateException e) {
            return true;
        }
    }

    private static List<String> open(Path directory, Pattern name) {
        return matching(directory, name, file -> has(file, OF_OTHERS));
    }

    private static List<String> foreign(CheckInput evidence, Path directory, Pattern name) {
        return matching(directory, name, file -> !owner(file).equals(evidence.owner()));
    }

    /** Files and directories below a directory, those of the store's members at its top only. */
    private static List<String> matching(Path directory, Pattern name, Predicate<Path> wrong) {
        int depth = directory.endsWith("pki") ? Integer.MAX_VALUE : 1;
        var found = new ArrayList<String>();
        try (Stream<Path> files = Files.walk(directory, depth)) {
            files.filter(file -> !file.equals(directory))
                    .filter(file -> name.matcher(file.getFileName().toString()).matches())
                    .filter(wrong)
                    .forEach(file -> found.add(file.toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static boolean has(Path file, Set<PosixFilePermission> any) {
        try {
            return Files.getPosixFilePermissions(file).stream().anyMatch(any::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String owner(Path file) {
        try {
            return Files.getOwner(file).getName();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
