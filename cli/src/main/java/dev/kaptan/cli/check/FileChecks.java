package dev.kaptan.cli.check;

import dev.kaptan.cli.check.CisBenchmarkFinding.Result;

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

/** Checks the ownership and permissions of the files in the data directory. */
final class FileChecks {

    private static final Set<PosixFilePermission> GROUP_AND_OTHER_ACCESS =
            EnumSet.of(
                    PosixFilePermission.GROUP_READ,
                    PosixFilePermission.GROUP_WRITE,
                    PosixFilePermission.GROUP_EXECUTE,
                    PosixFilePermission.OTHERS_READ,
                    PosixFilePermission.OTHERS_WRITE,
                    PosixFilePermission.OTHERS_EXECUTE);
    private static final Set<PosixFilePermission> GROUP_AND_OTHER_WRITE =
            EnumSet.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    private static final Pattern STORE = Pattern.compile("state(-\\d)?");
    private static final Pattern NODE_KUBECONFIGS = Pattern.compile("(kubelet-.+|network)\\.conf");
    private static final Pattern CERTIFICATE = Pattern.compile(".+\\.crt");
    private static final Pattern KEY = Pattern.compile(".+\\.key|encryption\\.yaml");

    /**
     * How long a certificate must still be valid. Startup renews those that expire within 30 days.
     */
    private static final Duration RENEWAL = Duration.ofDays(29);

    private static final String CHMOD_ADVICE = "chmod 600 %s";

    private FileChecks() {}

    static List<SecurityCheck> all() {
        return List.of(
                new SecurityCheck(
                        "1.1.11",
                        "the store's files are not accessible to other users",
                        Result.FAIL,
                        "chmod 700 %s",
                        FileChecks::accessibleStores),
                new SecurityCheck(
                        "1.1.12",
                        "the store's files are owned by the cluster's user",
                        Result.FAIL,
                        "chown %s to the owner of the data directory",
                        checkInput -> ownedByOthers(checkInput, checkInput.directory(), STORE)),
                new SecurityCheck(
                        "1.1.13",
                        "the admin kubeconfig is readable only by its owner",
                        Result.FAIL,
                        CHMOD_ADVICE,
                        checkInput ->
                                accessibleToOthers(
                                        checkInput.directory(), Pattern.compile("kubeconfig"))),
                new SecurityCheck(
                        "1.1.15",
                        "the scheduler's kubeconfig is readable only by its owner",
                        Result.FAIL,
                        CHMOD_ADVICE,
                        checkInput ->
                                accessibleToOthers(
                                        checkInput.directory(), Pattern.compile("scheduler.conf"))),
                new SecurityCheck(
                        "1.1.17",
                        "the controllers' kubeconfig is readable only by its owner",
                        Result.FAIL,
                        CHMOD_ADVICE,
                        checkInput ->
                                accessibleToOthers(
                                        checkInput.directory(),
                                        Pattern.compile("controller-manager.conf"))),
                new SecurityCheck(
                        "1.1.19",
                        "keys and certificates are owned by the cluster's user",
                        Result.FAIL,
                        "chown %s to the owner of the data directory",
                        checkInput ->
                                ownedByOthers(checkInput, pki(checkInput), Pattern.compile(".+"))),
                new SecurityCheck(
                        "1.1.20",
                        "certificates are not writable by other users",
                        Result.FAIL,
                        "chmod 644 %s",
                        checkInput ->
                                matching(
                                        pki(checkInput),
                                        CERTIFICATE,
                                        file -> hasAnyPermission(file, GROUP_AND_OTHER_WRITE))),
                new SecurityCheck(
                        "1.1.21",
                        "private keys are readable only by their owner",
                        Result.FAIL,
                        CHMOD_ADVICE,
                        checkInput -> accessibleToOthers(pki(checkInput), KEY)),
                new SecurityCheck(
                        "2.7",
                        "the store has its own certificate authority",
                        Result.FAIL,
                        "any holder of a cluster certificate can write to the store: replace %s",
                        FileChecks::sharedCa),
                new SecurityCheck(
                        "4.2.10",
                        "certificates are valid for another month",
                        Result.WARN,
                        "run kaptan restart to renew %s",
                        checkInput ->
                                matching(
                                        pki(checkInput),
                                        CERTIFICATE,
                                        file ->
                                                expiresBefore(
                                                        file, checkInput.now().plus(RENEWAL)))),
                new SecurityCheck(
                        "4.1.5",
                        "node kubeconfigs are readable only by their owner",
                        Result.FAIL,
                        CHMOD_ADVICE,
                        checkInput ->
                                accessibleToOthers(checkInput.directory(), NODE_KUBECONFIGS)));
    }

    private static Path pki(CheckInput checkInput) {
        return checkInput.directory().resolve("pki");
    }

    /**
     * Returns the store directories that other users can access; none if the data directory is
     * private.
     */
    private static List<String> accessibleStores(CheckInput checkInput) {
        return hasAnyPermission(checkInput.directory(), GROUP_AND_OTHER_ACCESS)
                ? matching(
                        checkInput.directory(),
                        STORE,
                        file -> hasAnyPermission(file, GROUP_AND_OTHER_ACCESS))
                : List.of();
    }

    private static List<String> sharedCa(CheckInput checkInput) {
        Path own = pki(checkInput).resolve("etcd/ca.crt");
        try {
            return Files.exists(own) && Files.mismatch(own, pki(checkInput).resolve("ca.crt")) < 0
                    ? List.of(own.toString())
                    : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean expiresBefore(Path file, Instant time) {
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

    private static List<String> accessibleToOthers(Path directory, Pattern name) {
        return matching(directory, name, file -> hasAnyPermission(file, GROUP_AND_OTHER_ACCESS));
    }

    private static List<String> ownedByOthers(CheckInput checkInput, Path directory, Pattern name) {
        return matching(directory, name, file -> !owner(file).equals(checkInput.owner()));
    }

    /**
     * Returns the entries that match both {@code name} and {@code wrong}. Recurses only in {@code
     * pki}.
     */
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

    private static boolean hasAnyPermission(Path file, Set<PosixFilePermission> any) {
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
