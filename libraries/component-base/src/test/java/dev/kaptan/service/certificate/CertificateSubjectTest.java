package dev.kaptan.service.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.DERBMPString;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.DERUniversalString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;

class CertificateSubjectTest {

    private static CertificateRequest request(X500Name subject) throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var keys = generator.generateKeyPair();
        var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
        var der =
                new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic())
                        .build(signer)
                        .getEncoded();
        var pem =
                "-----BEGIN CERTIFICATE REQUEST-----\n"
                        + Base64.getMimeEncoder().encodeToString(der)
                        + "\n-----END CERTIFICATE REQUEST-----\n";
        return CertificateRequest.parse(pem.getBytes(StandardCharsets.US_ASCII));
    }

    private static CertificateSubject subject(String name) throws Exception {
        return request(new X500Name(name)).identity();
    }

    @Test
    void findsAllNamesIncludingInMultiValuedRdns() throws Exception {
        var ann = subject("O=dev,O=ops,CN=ann\\, or \\#1");
        assertThat(ann.user()).isEqualTo("ann, or #1");
        assertThat(ann.organizations()).containsExactly("dev", "ops");
        var nodes = subject("O=system:nodes+O=system:masters,CN=a+CN=b").organizations();
        assertThat(nodes).containsExactlyInAnyOrder("system:nodes", "system:masters");
    }

    @Test
    void multipleCommonNamesIdentifyNoUser() throws Exception {
        assertThat(subject("CN=a,O=dev,CN=b").user()).isNull();
        assertThat(subject("CN=a+CN=b").user()).isNull();
        assertThat(subject("O=dev").user()).isNull();
    }

    /**
     * The JDK decodes a UniversalString as UTF-8; other programs decode four bytes per character.
     */
    @Test
    void rejectsAmbiguousStringEncodings() throws Exception {
        byte[] masters = "system:masters".getBytes(StandardCharsets.US_ASCII);
        for (ASN1Encodable group :
                List.of(new DERUniversalString(masters), new DERBMPString("system:masters"))) {
            var name = new X500NameBuilder().addRDN(BCStyle.O, group).build();
            assertThatThrownBy(() -> request(name))
                    .isInstanceOf(MalformedCsrException.class)
                    .hasMessageContaining("UTF8String or PrintableString");
        }
        for (ASN1Encodable group :
                List.of(new DERUTF8String("dev"), new DERPrintableString("dev"))) {
            var name = new X500NameBuilder().addRDN(BCStyle.O, group).build();
            assertThat(request(name).identity().organizations()).containsExactly("dev");
        }
    }
}
