package dev.kaptan.state.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.ByteString;

import dev.kaptan.etcd.api.AuthEnableRequest;
import dev.kaptan.etcd.api.AuthGrpc;
import dev.kaptan.etcd.api.AuthUserAddRequest;
import dev.kaptan.etcd.api.AuthUserGrantRoleRequest;
import dev.kaptan.etcd.api.AuthenticateRequest;
import dev.kaptan.etcd.api.KVGrpc;
import dev.kaptan.etcd.api.PutRequest;
import dev.kaptan.etcd.api.UserAddOptions;
import dev.kaptan.state.TestPki;
import dev.kaptan.state.node.TestStateNode;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tests authentication with a client certificate whose common name is a user with all permissions.
 */
class ClientCertificateAuthTest {

    private @TempDir Path directory;
    private Path data;
    private TestPki pki;

    @BeforeEach
    void issue() throws Exception {
        pki = new TestPki(directory);
        data = Files.createDirectory(directory.resolve("data"));
    }

    @Test
    void aRequiredCertificateIdentifiesTheUser() throws Exception {
        try (var node = TestStateNode.start(data, pki)) {
            enableUsers(node.channel());
            assertThat(put(node.channel())).isPositive();
        }
    }

    /** As in etcd, a server without a client CA does not request a certificate. */
    @Test
    void withoutAClientCaOnlyAPasswordIdentifiesTheUser() throws Exception {
        try (var anonymous = TestStateNode.startWithServerTlsOnly(data, pki)) {
            enableUsers(anonymous.channel());
            assertAnonymous(anonymous.channel());
            var token = token(anonymous.channel());
            try (var named = anonymous.withChannel(TestStateNode.trustAndIdentity(pki))) {
                assertAnonymous(named.channel());
                var headers = new Metadata();
                headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
                var interceptor = MetadataUtils.newAttachHeadersInterceptor(headers);
                assertThat(put(ClientInterceptors.intercept(named.channel(), interceptor)))
                        .isPositive();
            }
        }
    }

    private static void enableUsers(Channel channel) {
        var auth = AuthGrpc.newBlockingStub(channel);
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("r").build());
        var withoutPassword = UserAddOptions.newBuilder().setNoPassword(true);
        auth.userAdd(
                AuthUserAddRequest.newBuilder()
                        .setName("client")
                        .setOptions(withoutPassword)
                        .build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("client").setRole("root").build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }

    private static void assertAnonymous(Channel channel) {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> put(channel))
                .withMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
    }

    private static long put(Channel channel) {
        var request = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")).build();
        return KVGrpc.newBlockingStub(channel).put(request).getHeader().getRevision();
    }

    private static String token(Channel channel) {
        return AuthGrpc.newBlockingStub(channel)
                .authenticate(
                        AuthenticateRequest.newBuilder().setName("root").setPassword("r").build())
                .getToken();
    }
}
