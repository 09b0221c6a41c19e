package com.example;

import dev.kaptan.plugin.authorization.RequestInfo;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.security.authorization.AuthorityAuthorizationManager;
import org.springframework.security.authorization.AuthorizationManager;

@SpringBootApplication
public class Application {

    @Bean
    AuthorizationManager<RequestInfo> onlyAuditorsReadSecrets() {
        var auditors = AuthorityAuthorizationManager.<RequestInfo>hasAuthority("auditors");
        return (caller, request) ->
                request.resource().equals("secrets") ? auditors.authorize(caller, request) : null;
    }

    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }
}
