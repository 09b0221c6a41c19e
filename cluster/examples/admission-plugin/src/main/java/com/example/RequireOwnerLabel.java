package com.example;

import dev.kaptan.plugin.admission.AdmissionRequest;
import dev.kaptan.plugin.admission.ValidatingAdmissionPlugin;

import org.springframework.stereotype.Component;

@Component
public class RequireOwnerLabel implements ValidatingAdmissionPlugin {

    @Override
    public void validate(AdmissionRequest request) {
        var object = request.object(); // null for a deletion
        if (request.isFor("apps", "deployments")
                && object != null
                && object.at("/metadata/labels/owner").isMissingNode()) {
            throw request.forbidden("the label owner is required");
        }
    }
}
