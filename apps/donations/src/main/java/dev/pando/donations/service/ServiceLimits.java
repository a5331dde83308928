package dev.pando.donations.service;

import java.time.Duration;

/// The limits beyond which a service refuses requests.
///
/// @param bodyBytes the largest body of a request other than an import
/// @param importBytes the largest file that is imported
/// @param concurrent how many requests are in flight at once
/// @param perSecond how many requests a client may send in a second, on average; in a burst, twice as many
/// @param request how long a request may take to arrive, headers included, and as long again to be answered
public record ServiceLimits(int bodyBytes, long importBytes, int concurrent, int perSecond, Duration request) {

    public ServiceLimits {
        if (bodyBytes < 1 || importBytes < 1 || concurrent < 1 || perSecond < 1 || !request.isPositive()) {
            throw new IllegalArgumentException("limits must be above 0");
        }
    }

    /// 16 KiB for a body, 1 GiB for a file, 256 requests at once, 200 a second from each client, and 10 seconds.
    public static ServiceLimits standard() {
        return new ServiceLimits(16 * 1024, 1L << 30, 256, 200, Duration.ofSeconds(10));
    }

    public ServiceLimits bodyBytes(int bytes) {
        return new ServiceLimits(bytes, importBytes, concurrent, perSecond, request);
    }

    public ServiceLimits importBytes(long bytes) {
        return new ServiceLimits(bodyBytes, bytes, concurrent, perSecond, request);
    }

    public ServiceLimits concurrent(int requests) {
        return new ServiceLimits(bodyBytes, importBytes, requests, perSecond, request);
    }

    public ServiceLimits perSecond(int requests) {
        return new ServiceLimits(bodyBytes, importBytes, concurrent, requests, request);
    }

    public ServiceLimits request(Duration time) {
        return new ServiceLimits(bodyBytes, importBytes, concurrent, perSecond, time);
    }
}
