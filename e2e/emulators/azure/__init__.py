"""An emulator of Azure DNS, Azure Private DNS and their token endpoints, with the calls that dnsapi uses.

Each rule names its source in brackets:

    sdk       the packages azure-mgmt-dns 9.0.0, azure-mgmt-privatedns 2.0.0 and azure-identity 1.27
    limits    Microsoft's page "Azure DNS limits"
    records   its page "DNS zones and records"
    arm       its page "Understand how Azure Resource Manager throttles requests"
    entra     its page "Microsoft Entra authentication and authorization error codes"
    versions  its change log of the API versions of Microsoft.Network/dnsZones
    cli       real answers that the tests of Azure/azure-cli have recorded, modules network and privatedns
    report    a real answer in a public bug report, which is named
    assumed   no source. `make live PROVIDER=azure` tests these rules.
"""
