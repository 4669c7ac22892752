package com.example.tenants;

import io.hcp.api.error.HcpException;
import io.hcp.api.error.InvalidSpecException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Maps library errors to application/problem+json. */
@RestControllerAdvice
class ErrorHandler {
    @ExceptionHandler
    ProblemDetail handle(HcpException failure) {
        HttpStatus status = switch (failure.kind()) {
            case INVALID_SPEC -> HttpStatus.BAD_REQUEST;
            case NOT_FOUND -> HttpStatus.NOT_FOUND;
            case BLOCKED, LOCKED, CONFLICT, DELETING, PLAN_STALE -> HttpStatus.CONFLICT;
            case UNSUPPORTED -> HttpStatus.NOT_IMPLEMENTED;
            default -> failure.retryable() ? HttpStatus.SERVICE_UNAVAILABLE : HttpStatus.INTERNAL_SERVER_ERROR;
        };
        ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, failure.getMessage());
        problem.setProperty("remedy", failure.remedy());
        if (failure instanceof InvalidSpecException invalid) {
            problem.setProperty("problems", invalid.problems());
        }
        return problem;
    }
}
