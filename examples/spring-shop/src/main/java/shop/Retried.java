package shop;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.springframework.dao.DataAccessException;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.transaction.TransactionException;

/** Calls a method again after a database error. That is safe only if the method is idempotent. */
@Retention(RetentionPolicy.RUNTIME)
@Retryable(includes = {DataAccessException.class, TransactionException.class}, maxRetries = 8, delay = 50, multiplier = 2)
@interface Retried {}
