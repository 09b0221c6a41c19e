package com.example;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
public class Application {
    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Bean
    ApplicationRunner installCrd(KubernetesClient client) {
        return args -> client.load(getClass().getResourceAsStream("/crd.yaml")).create();
    }
}
