graph [
  directed 1
  node [ id 0 label "Oslo" host_bandwidth_up "20 Mbit" host_bandwidth_down "200 Mbit" ]
  node [ id 1 label "Bern" host_bandwidth_up "1 Gbit" host_bandwidth_down "fast" ]
  node [ id 2 label "Rome" ]
  node [ id 3 label "ROME" status "planned" ]
  edge [ source 0 target 1 latency "18 ms" bandwidth "100M" packet_loss 0.02 duct "river" ]
  edge [ source 1 target 0 latency "3 ms" bandwidth "100M" packet_loss 2 duct "river" ]
  edge [ source 1 target 2 latency "5 ms" bandwidth "100M" duct "river/tunnel" ]
  edge [ source 2 target 3 latency "5 ms" bandwidth "100M" ]
  edge [ source 3 target 0 latency "5 ms" bandwidth "100M" duct "rail" ]
]
