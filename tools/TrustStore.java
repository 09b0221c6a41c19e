import java.io.ByteArrayInputStream;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Collections;

/**
 * Makes a key store of the authorities that the JDK trusts and of those in a PEM file: {@code java
 * tools/TrustStore.java PEM-FILE KEY-STORE}.
 */
final class TrustStore {

    private static final char[] PASSWORD = "changeit".toCharArray();

    public static void main(String[] files) throws Exception {
        var all = KeyStore.getInstance("PKCS12");
        all.load(null, PASSWORD);
        var own = new File(System.getProperty("java.home"), "lib/security/cacerts");
        if (own.exists()) {
            var known = KeyStore.getInstance(own, PASSWORD);
            for (var alias : Collections.list(known.aliases())) {
                all.setCertificateEntry(alias, known.getCertificate(alias));
            }
        }
        var pem = new ByteArrayInputStream(Files.readAllBytes(Path.of(files[0])));
        int count = 0;
        for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
            all.setCertificateEntry("machine-" + count++, certificate);
        }
        try (var out = Files.newOutputStream(Path.of(files[1]))) {
            all.store(out, PASSWORD);
        }
    }
}
