package dev.kaptan.controller.certificates;

import dev.kaptan.service.certificate.CertificateRequest;

import org.bouncycastle.asn1.x509.GeneralName;
import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The built-in <a
 * href="https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers">signers</a>
 * and the requests that each accepts. The validation messages match upstream's.
 */
enum BuiltInSigner {

    /** Client certificates of users. */
    API_CLIENT("kubernetes.io/kube-apiserver-client") {
        @Override
        String validate(CertificateRequest request, List<String> usages) {
            if (request.identity().commonNames().size() > 1) {
                return "subject has several common names";
            }
            for (String usage : usages) {
                if (!usage.equals(CLIENT_AUTH) && !KEY_USAGES.contains(usage)) {
                    return "invalid usage for client certificate: " + usage;
                }
            }
            return usages.contains(CLIENT_AUTH)
                    ? ""
                    : "missing required usage for client certificate: " + CLIENT_AUTH;
        }
    },

    /** Client certificates of node agents. */
    KUBELET_CLIENT("kubernetes.io/kube-apiserver-client-kubelet") {
        @Override
        String validate(CertificateRequest request, List<String> usages) {
            if (!request.identity().organizations().equals(NODES)) {
                return NOT_NODES;
            }
            for (var kind : SanType.values()) {
                if (!request.names(kind.tag).isEmpty()) {
                    return kind + NOT_ALLOWED;
                }
            }
            if (!hasNodeUser(request)) {
                return NOT_A_NODE;
            }
            return validateUsages(usages, CLIENT_AUTH);
        }
    },

    /** Serving certificates of node agents, which the API server verifies. */
    KUBELET_SERVING("kubernetes.io/kubelet-serving") {
        @Override
        String validate(CertificateRequest request, List<String> usages) {
            if (!request.identity().organizations().equals(NODES)) {
                return NOT_NODES;
            }
            if (request.names(SanType.DNS.tag).isEmpty()
                    && request.names(SanType.IP.tag).isEmpty()) {
                return "DNS or IP subjectAltName is required";
            }
            for (var kind : List.of(SanType.Email, SanType.URI)) {
                if (!request.names(kind.tag).isEmpty()) {
                    return kind + NOT_ALLOWED;
                }
            }
            String wrong = validateUsages(usages, "server auth");
            if (!wrong.isEmpty()) {
                return wrong;
            }
            return hasNodeUser(request) ? "" : NOT_A_NODE;
        }
    };

    /** The prefix of node user names. */
    static final String NODE_USER = "system:node:";

    private static final String CLIENT_AUTH = "client auth";
    private static final List<String> KEY_USAGES = List.of("digital signature", "key encipherment");
    private static final List<String> NODES = List.of("system:nodes");
    private static final String NOT_NODES = "subject organization is not system:nodes";
    private static final String NOT_A_NODE = "subject common name does not begin with " + NODE_USER;
    private static final String NOT_ALLOWED = " subjectAltNames are not allowed";

    /** The types of subject alternative name, in the order in which upstream checks them. */
    private enum SanType {
        DNS(GeneralName.dNSName),
        Email(GeneralName.rfc822Name),
        IP(GeneralName.iPAddress),
        URI(GeneralName.uniformResourceIdentifier);

        private final int tag;

        SanType(int tag) {
            this.tag = tag;
        }
    }

    private final String signerName;

    BuiltInSigner(String signerName) {
        this.signerName = signerName;
    }

    /** Returns the signer for a {@code spec.signerName}; null for an external signer. */
    static @Nullable BuiltInSigner named(String name) {
        return Arrays.stream(values())
                .filter(signer -> signer.signerName.equals(name))
                .findFirst()
                .orElse(null);
    }

    /** Returns why the signer rejects a request; empty if it accepts it. */
    abstract String validate(CertificateRequest request, List<String> usages);

    private static boolean hasNodeUser(CertificateRequest request) {
        String user = request.identity().user();
        return user != null && user.startsWith(NODE_USER);
    }

    /** Validates the usages. Key encipherment is optional, because only RSA keys support it. */
    private static String validateUsages(List<String> usages, String purpose) {
        Set<String> given = new HashSet<>(usages);
        boolean right =
                given.equals(Set.of("digital signature", "key encipherment", purpose))
                        || given.equals(Set.of("digital signature", purpose));
        if (right) {
            return "";
        }
        return purpose.equals(CLIENT_AUTH)
                ? "usages did not match [client auth digital signature key encipherment]"
                : "usages did not match [digital signature key encipherment server auth]";
    }
}
