# What ten vendors ask for, as NAME TYPE VALUE. The records follow their templates for Domain Connect. Where a template
# has a variable, the value is one that public zones show, or a made-up code. KEY stands for a DKIM key.
Google Workspace:
  - "@ TXT google-site-verification=abc"
  - "@ TXT v=spf1 include:_spf.google.com ~all"
  - "@ MX 1 aspmx.l.google.com"
  - "@ MX 5 alt1.aspmx.l.google.com"
Microsoft 365:
  - "@ TXT MS=ms12345678"
  - "@ TXT v=spf1 include:spf.protection.outlook.com -all"
  - "@ MX 0 example-com.mail.protection.outlook.com"
  - autodiscover.@ CNAME autodiscover.outlook.com
Zoho Mail:
  - "@ TXT zoho-verification=zb1.zmverify.zoho.com"
  - "@ TXT v=spf1 include:zohomail.com ~all"
  - "@ MX 10 mx.zoho.com"
  - zmail._domainkey.@ TXT v=DKIM1; k=rsa; p=KEY
iCloud:
  - "@ TXT apple-domain=abc"
  - "@ TXT v=spf1 redirect=icloud.com"
  - "@ MX 10 mx01.mail.icloud.com"
  - sig1._domainkey.@ CNAME sig1.dkim.example.com.at.icloudmailadmin.com
Mailjet:
  - "@ TXT v=spf1 include:spf.mailjet.com ?all"
  - mailjet._domainkey.@ TXT k=rsa; p=KEY
Resend:
  - "@ TXT resend-domain-verification=abc"
  - send.@ TXT v=spf1 include:amazonses.com ~all
  - send.@ MX 10 feedback-smtp.us-east-1.amazonses.com
  - resend._domainkey.@ TXT p=KEY
SendGrid:
  - em1.@ TXT v=spf1 include:sendgrid.net ~all
  - em1.@ MX 20 mx.sendgrid.net
  - m1._domainkey.@ TXT k=rsa; t=s; p=KEY
ImprovMX:
  - "@ TXT v=spf1 include:spf.improvmx.com ~all"
  - "@ MX 10 mx1.improvmx.com"
  - dkimprovmx1._domainkey.@ CNAME dkimprovmx1.improvmx.com
  - _dmarc.@ TXT v=DMARC1; p=none;
Forward Email:
  - "@ TXT forward-email-site-verification=abc"
  - "@ TXT v=spf1 include:spf.forwardemail.net -all"
  - "@ MX 0 mx1.forwardemail.net"
  - fe-bounces.@ CNAME forwardemail.net
Titan:
  - "@ TXT include:spf.titan.email"
  - "@ MX 10 mx1.titan.email"
  - "@ MX 20 mx2.titan.email"
