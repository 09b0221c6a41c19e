package dev.kaptan.cluster.pki;

import dev.kaptan.helpers.UserException;

import java.util.List;
import java.util.Set;

/**
 * The subject, names and usages of a certificate; see <a
 * href="https://kubernetes.io/docs/setup/best-practices/certificates/">PKI certificates and
 * requirements</a>.
 *
 * @param commonName the user name of a client, or the hostname of a server
 * @param organizations the groups of a client
 * @param dnsNames the DNS subject alternative names
 * @param addresses the IP subject alternative names
 */
public record CertificateProfile(
        String commonName,
        List<String> organizations,
        List<String> dnsNames,
        List<String> addresses,
        Set<Usage> usages,
        KeyType keyType) {

    public enum Usage {
        CLIENT,
        SERVER
    }

    /**
     * The key algorithm. EC keys are faster to generate, but some client libraries cannot read them
     * in PKCS#8 form, so the certificates that users pass to clients use RSA.
     */
    public enum KeyType {
        EC,
        RSA
    }

    public CertificateProfile {
        if (commonName.isBlank()) {
            throw new UserException("commonName of a certificate must not be blank");
        }
        organizations = List.copyOf(organizations);
        dnsNames = List.copyOf(dnsNames);
        addresses = List.copyOf(addresses);
        usages = Set.copyOf(usages);
    }

    /** Returns the profile of a user's client certificate, with an RSA key for compatibility. */
    public static CertificateProfile client(String user, String... groups) {
        return new CertificateProfile(
                user, List.of(groups), List.of(), List.of(), Set.of(Usage.CLIENT), KeyType.RSA);
    }

    /**
     * Returns the profile of a component's client certificate. It uses an EC key, because a new JVM
     * needs up to a second for each RSA key.
     */
    public static CertificateProfile component(String user, String... groups) {
        return new CertificateProfile(
                user, List.of(groups), List.of(), List.of(), Set.of(Usage.CLIENT), KeyType.EC);
    }

    public static CertificateProfile server(
            String name, List<String> dnsNames, List<String> addresses) {
        return new CertificateProfile(
                name, List.of(), dnsNames, addresses, Set.of(Usage.SERVER), KeyType.EC);
    }
}
