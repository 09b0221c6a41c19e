package dev.kaptan.service.tls;

import dev.kaptan.helpers.PemBlock;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The CAs for every server that has none configured: the JVM's, those in {@code SSL_CERT_FILE}, and
 * those in the directories of {@code SSL_CERT_DIR}. As in Go, the defaults no longer apply if both
 * variables are set, and a file or certificate that cannot be read is skipped.
 */
public final class SystemAuthorities {

    private static final Logger LOG = LoggerFactory.getLogger(SystemAuthorities.class);

    /** Reads the files on first use, which most clusters never reach. */
    private static final class OfProcess {
        static final X509ExtendedTrustManager TRUST = trustManager(System.getenv());
    }

    private SystemAuthorities() {}

    /** Returns the trust manager for the variables of this process. */
    public static X509ExtendedTrustManager trustManager() {
        return OfProcess.TRUST;
    }

    /** Returns the trust manager for the given variables. */
    public static X509ExtendedTrustManager trustManager(Map<String, String> environment) {
        var file = environment.getOrDefault("SSL_CERT_FILE", "");
        var directories = environment.getOrDefault("SSL_CERT_DIR", "");
        if (file.isEmpty() && directories.isEmpty()) {
            return TlsContexts.pkix(null);
        }
        var authorities = new LinkedHashSet<Certificate>();
        if (file.isEmpty() || directories.isEmpty()) {
            authorities.addAll(List.of(TlsContexts.pkix(null).getAcceptedIssuers()));
        }
        if (!file.isEmpty()) {
            authorities.addAll(read(Path.of(file)));
        }
        for (var directory : directories.split(File.pathSeparator, -1)) {
            var files = directory.isEmpty() ? null : new File(directory).listFiles(File::isFile);
            for (var each : files == null ? new File[0] : files) {
                authorities.addAll(read(each.toPath()));
            }
        }
        return TlsContexts.pkix(authorities);
    }

    private static List<X509Certificate> read(Path file) {
        try {
            var blocks =
                    PemBlock.parseAll(Files.readString(file, StandardCharsets.ISO_8859_1)).stream()
                            .filter(block -> block.type().equals(PemBlock.CERTIFICATE))
                            .toList();
            var certificates =
                    blocks.stream().map(PemBlock::certificate).filter(Objects::nonNull).toList();
            if (certificates.size() < blocks.size()) {
                LOG.warn(
                        "Skipped {} damaged CA certificates in {}",
                        blocks.size() - certificates.size(),
                        file);
            }
            return certificates;
        } catch (IOException e) {
            LOG.warn("Skipped the CA certificates in {}: {}", file, e.toString());
            return List.of();
        }
    }
}
