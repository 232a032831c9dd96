package dev.lockstep.preset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.Suggestions;
import java.util.List;

/** The configuration of a Consul agent, which has a block of memberlist settings for each of its two gossip pools. */
final class ConsulAgent {

    static final String LAN_BLOCK = "gossip_lan";
    static final String WAN_BLOCK = "gossip_wan";

    /** Common settings outside the blocks. None has an effect in the model. */
    static final List<String> OTHER_SETTINGS = List.of("""
            acl addresses advertise_addr_wan auto_config auto_encrypt autopilot bootstrap bootstrap_expect ca_file cert_file
            check checks client_addr connect data_dir datacenter disable_remote_exec disable_update_check dns_config domain
            enable_central_service_config enable_debug enable_local_script_checks enable_script_checks enable_syslog encrypt
            encrypt_verify_incoming encrypt_verify_outgoing http_config key_file leave_on_terminate license_path limits
            log_file log_json log_level node_id node_meta node_name performance ports primary_datacenter protocol
            raft_protocol reconnect_timeout_wan recursors retry_interval retry_interval_wan retry_join retry_join_wan
            retry_max retry_max_wan serf_lan serf_wan server service services skip_leave_on_interrupt start_join
            start_join_wan telemetry tls translate_wan_addrs ui ui_config verify_incoming verify_outgoing
            verify_server_hostname watches""".split("\\s+"));

    private ConsulAgent() {}

    /** Returns the settings with one block replaced by its contents. */
    static ObjectNode withBlockInlined(ObjectNode settings, String block) {
        ObjectNode inlined = settings.objectNode();
        settings.properties().forEach(setting -> {
            JsonNode value = setting.getValue();
            if (!Suggestions.isSameName(setting.getKey(), block)) {
                put(inlined, setting.getKey(), value);
                return;
            }
            // converters from HCL to JSON wrap each block in a list
            for (JsonNode part : value.isArray() ? value : List.of(value)) {
                if (!part.isObject() && !part.isNull()) {
                    throw new IllegalArgumentException(
                            "settings." + block + "=" + part + " must be an object of names and values");
                }
                part.properties().forEach(inner -> put(inlined, inner.getKey(), inner.getValue()));
            }
        });
        return inlined;
    }

    private static void put(ObjectNode settings, String name, JsonNode value) {
        if (settings.replace(name, value) != null) {
            throw new IllegalArgumentException("settings." + name + " must not be given twice");
        }
    }
}
