package dev.kaptan.agent.device;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;

/** Redirects gRPC calls to the same methods under another service name. */
record GrpcServiceNameRewriter(String service) implements ClientInterceptor {

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        var name =
                MethodDescriptor.generateFullMethodName(
                        service, String.valueOf(method.getBareMethodName()));
        return next.newCall(method.toBuilder().setFullMethodName(name).build(), options);
    }
}
