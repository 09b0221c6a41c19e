package com.example;

import io.javaoperatorsdk.operator.Operator;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs the operator, which builds its own Kubernetes client. */
@SpringBootApplication
public class GreetingApplication {

    public static void main(String[] args) {
        SpringApplication.run(GreetingApplication.class, args);
    }

    @Bean(initMethod = "start", destroyMethod = "stop")
    Operator operator() {
        var operator = new Operator();
        operator.register(new GreetingReconciler());
        return operator;
    }
}
