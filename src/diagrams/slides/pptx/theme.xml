<a:theme xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" name="Faultline">
  <a:themeElements>
    <a:clrScheme name="Faultline">
      <a:dk1><a:srgbClr val="171A21"/></a:dk1>
      <a:lt1><a:srgbClr val="FFFFFF"/></a:lt1>
      <a:dk2><a:srgbClr val="565B67"/></a:dk2>
      <a:lt2><a:srgbClr val="F8F7F4"/></a:lt2>
      <a:accent1><a:srgbClr val="2450D8"/></a:accent1>
      <a:accent2><a:srgbClr val="D43C0C"/></a:accent2>
      <a:accent3><a:srgbClr val="B87C00"/></a:accent3>
      <a:accent4><a:srgbClr val="07734F"/></a:accent4>
      <a:accent5><a:srgbClr val="7D3CB0"/></a:accent5>
      <a:accent6><a:srgbClr val="828792"/></a:accent6>
      <a:hlink><a:srgbClr val="2450D8"/></a:hlink>
      <a:folHlink><a:srgbClr val="2450D8"/></a:folHlink>
    </a:clrScheme>
    <a:fontScheme name="Faultline">
      <a:majorFont><a:latin typeface="Arial"/><a:ea typeface=""/><a:cs typeface=""/></a:majorFont>
      <a:minorFont><a:latin typeface="Arial"/><a:ea typeface=""/><a:cs typeface=""/></a:minorFont>
    </a:fontScheme>
    <a:fmtScheme name="Faultline">
      <a:fillStyleLst>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
      </a:fillStyleLst>
      <a:lnStyleLst>
        <a:ln w="12700"><a:solidFill><a:schemeClr val="phClr"/></a:solidFill></a:ln>
        <a:ln w="12700"><a:solidFill><a:schemeClr val="phClr"/></a:solidFill></a:ln>
        <a:ln w="12700"><a:solidFill><a:schemeClr val="phClr"/></a:solidFill></a:ln>
      </a:lnStyleLst>
      <a:effectStyleLst>
        <a:effectStyle><a:effectLst/></a:effectStyle>
        <a:effectStyle><a:effectLst/></a:effectStyle>
        <a:effectStyle><a:effectLst/></a:effectStyle>
      </a:effectStyleLst>
      <a:bgFillStyleLst>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
        <a:solidFill><a:schemeClr val="phClr"/></a:solidFill>
      </a:bgFillStyleLst>
    </a:fmtScheme>
  </a:themeElements>
</a:theme>
